import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatHour, formatInstant } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { formatSiren } from '#sirene/public.ts';
import { whoText } from '../core/author.component.ts';
import type { WhoDecided } from '../core/author.queries.ts';
import { isOpen, matchStates } from '../model/match-state.rules.ts';
import type { Decision } from './decisions.queries.ts';
import { matchingWords } from './messages.ts';
import { questionWords } from './question.messages.ts';
import type { QuestionShown } from './question.queries.ts';

type Props = {
  visit: Visit;
  shown: QuestionShown;
  who: ReadonlyMap<string, WhoDecided>;
};

/** Whether somebody else looks at the question, or answered it; or that nobody asked yet. */
export function QuestionNotices({ visit, shown, who }: Props) {
  const { lang } = visit;
  const w = inLang(questionWords, lang);
  const { lease, decided, question } = shown;
  if (question.asking === null && question.links === 0) return <Notice kind="info" text={w.notAsked} />;
  if (!isOpen(question.state)) {
    const by = decided === null ? undefined : who.get(decided.mandateId);
    const say = question.state === 'linked_by_rule' ? w.decidedByRule : w.decidedBy;
    const siren = decided?.siren == null ? '' : `, SIREN ${formatSiren(decided.siren)}`;
    return (
      <Notice
        kind="success"
        title={`${w.answered}${lang === 'fr' ? ' : ' : ': '}${matchStates[question.state][lang]}${siren}`}
      >
        {decided !== null && <p>{say(whoText(by, lang), formatInstant(decided.at, lang))}</p>}
        <p>
          <a href={visit.href(`/acteurs/${question.slug}#unites`)}>{w.profile}</a>
        </p>
      </Notice>
    );
  }
  if (lease === null || lease.mandateId === visit.viewer.acting?.id) return null;
  const held = w.held(whoText(who.get(lease.mandateId), lang), formatHour(lease.takenAt, lang));
  return <Notice kind="warning" role="status" title={held} text={w.heldWhy} />;
}

/** « lié au SIREN 200 040 715 », « n’est pas une unité légale ». */
export function decisionText({ answer, siren }: Pick<Decision, 'answer' | 'siren'>, lang: Lang): string {
  const w = inLang(matchingWords, lang);
  return answer === 'linked' ? w.linkedTo(formatSiren(siren ?? '')) : w[answer];
}
