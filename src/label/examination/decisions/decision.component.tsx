import type { ComponentChildren, JSX, VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { civilDay, formatDay, formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { lastLabelDay } from '../../candidature/candidatures/shown-state.rules.ts';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { stateNames } from '../../core/messages.ts';
import type { CriterionReason } from '../../model/advice.rules.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import type { CandidatureState } from '../../model/candidature-states.rules.ts';
import type { NamedLabel } from '../../model/label-request.rules.ts';
import { appealClock } from './appeal-clock.rules.ts';
import { type DecisionText, overallKey, periodOf, wayAfter } from './decision.rules.ts';
import { labelCredentialPath } from './grants.rules.ts';
import { decisionLetterWords } from './letter.messages.ts';
import { decisionWords } from './messages.ts';
import { authorName, decisionName, reasonWords } from './names.messages.ts';
import { type Appeal, type Decision, type DecisionAct, presentText } from './queries.ts';
import { noticeWords, teamDecisionWords } from './team.messages.ts';

interface AppealListProps {
  readonly visit: Visit;
  readonly act: DecisionAct;
  readonly appeals: readonly Appeal[];
  /** Where the candidature stands now: whether an upheld appeal can lead to another decision. */
  readonly state: CandidatureState;
  /** What is shown under an appeal that waits for its answer. */
  readonly answerForm?: (appeal: Appeal) => ComponentChildren;
}

/** The appeals against a decision, with their clocks; letters that came too late are among them, and said so. */
export function AppealList({ visit, act, appeals, state, answerForm }: AppealListProps) {
  if (appeals.length === 0) return null;
  const { lang } = visit;
  const w = inLang(teamDecisionWords, lang);
  return (
    <section class="stack">
      <h3>{w.appeals}</h3>
      {appeals.map((appeal) => (
        <article key={appeal.id} class="stack">
          <div class="letter">
            <p class="letter-head">{w.appealOn(formatInstant(appeal.at, lang))}</p>
            <TypedText text={appeal.text} />
          </div>
          <p>
            <strong>{standingSaid(visit, act, appeal)}</strong>
          </p>
          {appeal.answer && <TypedText text={appeal.answer.reasons} />}
          {appeal.answer?.answer === 'upheld' && <p>{w[wayAfter(state)](stateNames[state][lang])}</p>}
          {appeal.standing === 'in_time' && !appeal.answer && answerForm?.(appeal)}
        </article>
      ))}
    </section>
  );
}

function standingSaid({ lang, ctx }: Visit, act: DecisionAct, appeal: Appeal): string {
  const w = inLang(teamDecisionWords, lang);
  const day = (text: string) => formatPartialDate(text, lang);
  if (appeal.standing === 'out_of_time') return w.keptLate(day(act.appealUntil));
  const clock = appealClock(appeal.at, appeal.answer, ctx.now());
  if (clock.kind === 'upheld') return w.upheld;
  if (clock.kind === 'dismissed') return w.dismissed(day(clock.courtUntil));
  if (clock.kind === 'silent') return w.silent(day(clock.since), day(clock.courtUntil));
  return w.pending(day(clock.silenceOn), clock.daysLeft);
}

/** Where the act of a decision is read on paper. */
interface ActLinkProps {
  readonly visit: Visit;
  readonly slug: string;
  readonly decision: Decision;
}

/** The act, and the letter that notified it if there was one. */
export function ActLink({ visit, slug, decision }: ActLinkProps) {
  const path = visit.href(`/candidatures/${slug}/decisions/${decision.number}/acte.pdf`);
  return (
    <p class="row">
      <a href={path}>{decisionWords.actPdf[visit.lang]}</a>
      {presentText(decision).letter && (
        <a href={`${path}?document=lettre`}>{decisionLetterWords.download[visit.lang]}</a>
      )}
    </p>
  );
}

interface DecisionSaidProps {
  readonly visit: Visit;
  readonly call: Pick<CallContent, 'criteria'>;
  readonly text: DecisionText;
}

/** Why, why not, criterion by criterion; what is recommended: the same words for whoever may read them. */
export function DecisionSaid({ visit, call, text }: DecisionSaidProps) {
  const w = inLang(noticeWords, visit.lang);
  const side = (weighs: CriterionReason['weighs']) => text.reasons.filter((one) => one.weighs === weighs);
  return (
    <>
      <Reasons visit={visit} call={call} title={w.reasonsFor} reasons={side('for')} />
      <Reasons visit={visit} call={call} title={w.reasonsAgainst} reasons={side('against')} />
      {text.considerations !== '' && (
        <>
          <h3>{w.considerations}</h3>
          <TypedText text={text.considerations} />
        </>
      )}
      {text.recommendations.length > 0 && (
        <>
          <h3>{w.recommendations}</h3>
          <ul>
            {text.recommendations.map((one) => (
              <li key={one}>{one}</li>
            ))}
          </ul>
        </>
      )}
    </>
  );
}

type ReasonsProps = Omit<DecisionSaidProps, 'text'> & {
  readonly title: string;
  readonly reasons: readonly CriterionReason[];
};

function Reasons({ visit, call, title, reasons }: ReasonsProps) {
  if (reasons.length === 0) return null;
  const w = inLang(noticeWords, visit.lang);
  const nameOf = (key: string) => call.criteria.find((one) => one.key === key)?.name[visit.lang] ?? '';
  return (
    <>
      <h3>{title}</h3>
      <dl class="facts">
        {reasons.map((one) => (
          <Fact
            key={one.criterion}
            term={
              one.criterion === overallKey
                ? reasonWords.overall[visit.lang]
                : w.criterion(one.criterion, nameOf(one.criterion))
            }
          >
            <TypedText text={one.text} />
          </Fact>
        ))}
      </dl>
    </>
  );
}

interface DecisionNotifiedProps {
  readonly visit: Visit;
  readonly candidature: Candidature;
  readonly decision: Decision & { readonly act: DecisionAct };
  /** Shown before the reasons. */
  readonly children?: ComponentChildren;
}

/** A decision as it was notified: what, when, in which capacity, until when the label holds, why. It names nobody. */
export function DecisionNotified({ visit, candidature, decision, children }: DecisionNotifiedProps) {
  const { lang } = visit;
  const w = inLang(teamDecisionWords, lang);
  const said = inLang(noticeWords, lang);
  const { act } = decision;
  const text = present(
    decision.texts.find((one) => one.version === act.version),
    'an act has its text',
  );
  const outcome = present(text.outcome, 'a decision has an outcome');
  const name = decisionName(outcome, text.label, lang);
  const today = civilDay(visit.ctx.now());
  const end = periodOf(outcome) === null ? null : lastLabelDay(candidature, today);
  const valid = act.until !== null && lastDay(act.until) < today ? said.untilPast : said.until;
  return (
    <>
      <p class="lead">{`${name.charAt(0).toUpperCase()}${name.slice(1)}.`}</p>
      <p>
        {w.takenOn(formatDay(act.at, lang), authorName(act.capacity, lang))}{' '}
        {periodOf(outcome) !== null &&
          (act.until === null ? said.untilUnknown : valid(formatPartialDate(act.until, lang)))}
        {end !== null && end !== act.until && ` ${said.untilSince(formatPartialDate(end, lang))}`}
      </p>
      {children}
      <DecisionSaid visit={visit} call={candidature.call.content} text={text} />
    </>
  );
}

/** The decisions that were taken, the last one first: the others are drafts that nobody else sees. */
export function notified(decisions: readonly Decision[]): (Decision & { readonly act: DecisionAct })[] {
  return decisions.flatMap(({ act, ...one }) => (act === null ? [] : [{ ...one, act }])).reverse();
}

function extractPath({ slug }: Candidature, number: number): string {
  return `/candidatures/${slug}/decisions/${number}/extrait.pdf`;
}

/** At the top of the public page of a label in force: who granted it, when, and until when. */
export function GrantLine({
  visit,
  candidature,
  decisions,
}: Omit<PublicDecisionsProps, 'ours'>): VNode | null {
  const { lang } = visit;
  const grant = notified(decisions).find((one) => presentText(one).outcome === 'labelled');
  if (!grant) return null;
  const { at, capacity } = grant.act;
  const end = lastLabelDay(candidature, civilDay(visit.ctx.now()));
  return (
    <p>
      <a href={visit.href(extractPath(candidature, grant.number))}>
        {teamDecisionWords.decisionOf[lang](formatDay(at, lang))}
      </a>
      , {authorName(capacity, lang)}. {end && noticeWords.until[lang](formatPartialDate(end, lang))}
    </p>
  );
}

interface PublicDecisionsProps {
  readonly visit: Visit;
  readonly candidature: Candidature;
  readonly decisions: readonly Decision[];
  /** Whether the reader is of the team. */
  readonly ours: boolean;
}

/** On a candidature's public page: the last decision, its date, its author's capacity and its reasons, then the reasons of earlier ones. */
export function PublicDecisions({ visit, candidature, decisions, ours }: PublicDecisionsProps) {
  const w = inLang(teamDecisionWords, visit.lang);
  const [last, ...earlier] = notified(decisions);
  if (!last) return null;
  const extractLink = ({ number }: Decision): VNode => (
    <p>
      <a href={visit.href(extractPath(candidature, number))}>{decisionWords.extractPdf[visit.lang]}</a>
    </p>
  );
  return (
    <section aria-labelledby="decision">
      <h2 id="decision">{w.publicTitle}</h2>
      <DecisionNotified visit={visit} candidature={candidature} decision={last}>
        <p>{decisionWords.taken[visit.lang](last.act.number)}</p>
        {extractLink(last)}
      </DecisionNotified>
      {earlier.map((one) => (
        <details key={one.id}>
          <summary>{w.earlierReasons(one.act.number)}</summary>
          <p>{w.takenOn(formatDay(one.act.at, visit.lang), authorName(one.act.capacity, visit.lang))}</p>
          {extractLink(one)}
          <DecisionSaid visit={visit} call={candidature.call.content} text={presentText(one)} />
        </details>
      ))}
      {ours && (
        <p>
          <a href={visit.href(`/candidatures/${candidature.slug}/decision`)}>{w.more}</a>
        </p>
      )}
    </section>
  );
}

/** On the public page of a candidature that was given the label. */
export function CredentialLink({ visit, slug }: { visit: Visit; slug: string }): JSX.Element {
  return (
    <p>
      <a href={visit.href(labelCredentialPath(slug))}>{teamDecisionWords.credential[visit.lang]}</a>
    </p>
  );
}

interface OtherLabelProps {
  readonly lang: Lang;
  readonly text: DecisionText;
  readonly asked: NamedLabel | null | undefined;
}

/** A draft starts from the opinion's favourable reasons, which do not say why another label is granted. */
export function OtherLabelWarning({ lang, text: { outcome, label }, asked }: OtherLabelProps): VNode | null {
  if (outcome !== 'labelled' || !asked || !label || label.key === asked.key) return null;
  return (
    <p>
      <strong>{labelRequestWords.otherLabel[lang](asked.name[lang])}</strong>
    </p>
  );
}
