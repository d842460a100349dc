import { closingText } from '#intake/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { CallDoor } from '../../call/calls/opening-period.rules.ts';
import { labelWords } from '../../core/messages.ts';
import type { Expectation } from './expected-now.rules.ts';
import { openingWords } from './messages.ts';
import { expectedSentence, expectedWords } from './progress.messages.ts';
import type { Candidature } from './queries.ts';
import { shownStateNames, shownStateTones } from './shown-state.messages.ts';
import { shownState } from './shown-state.rules.ts';

type CandidatureSignsProps = { readonly visit: Visit; readonly candidature: Candidature };

type StateBadgeProps = {
  readonly visit: Visit;
  readonly candidature: Pick<Candidature, 'state' | 'standing' | 'label'>;
};

/** Where a candidature stands today, in one word. */
export function StateBadge({ visit, candidature }: StateBadgeProps) {
  const state = shownState(candidature, civilDay(visit.ctx.now()));
  const name = shownStateNames[state][visit.lang];
  return (
    <span class="badge" data-tone={shownStateTones[state]}>
      {name.charAt(0).toUpperCase() + name.slice(1)}
    </span>
  );
}

/** Whether it happened or was invented: said beside every title, never left to guess. */
export function StandingBadge({ visit, candidature }: CandidatureSignsProps) {
  const w = inLang(labelWords, visit.lang);
  if (candidature.standing === 'real') return null;
  const rehearsal = candidature.standing === 'rehearsal';
  return (
    <span class="badge" data-tone={rehearsal ? 'warning' : undefined}>
      {rehearsal ? w.rehearsalBadge : w.historicalBadge}
    </span>
  );
}

/** The same as a sentence, above everything else on the page. */
export function StandingNotice({ visit, candidature }: CandidatureSignsProps) {
  const w = inLang(labelWords, visit.lang);
  if (candidature.standing === 'real') return null;
  return candidature.standing === 'rehearsal' ? (
    <Notice kind="warning" text={w.rehearsal} />
  ) : (
    <Notice kind="info" text={w.historical} />
  );
}

/** Whether a call takes candidatures, with its dates and the rule of its last instant. */
export function doorSaid(door: CallDoor, lang: Lang): string {
  const w = openingWords.door[lang];
  if (door.kind === 'open' && door.closesAt)
    return w.openUntilHour(closingText({ ...door, closesOn: door.until }, lang));
  if (door.kind === 'closed' && door.closesAt)
    return w.closedAtHour(closingText({ ...door, closesOn: door.closes }, lang));
  if (door.kind === 'open') return w.open(door.until === null ? null : formatPartialDate(door.until, lang));
  if (door.kind === 'to_come') return w.to_come(formatPartialDate(door.opens, lang));
  return door.kind === 'closed' ? w.closed(formatPartialDate(door.closes, lang)) : w.not_known;
}

type ExpectedLineProps = { readonly visit: Visit; readonly expected: readonly Expectation[] };

/** Where a file stands: what is expected now and from whom, late or not (LBL-06). */
export function ExpectedLine({ visit, expected }: ExpectedLineProps) {
  const w = inLang(expectedWords, visit.lang);
  const late = expected.some((one) => (one.days ?? 0) < 0);
  return (
    <Notice kind={late ? 'warning' : 'info'}>
      <p>
        <span class="notice-kind">{w.title}</span>{' '}
        {expected.length === 0
          ? w.nothing
          : expected.map((one) => expectedSentence(one, visit.lang)).join(' ')}
      </p>
    </Notice>
  );
}
