import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatDay, formatInstant } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { OnlineRegister } from '#sirene/public.ts';
import { type ActivityCriteria, unansweredCodes, unknownCodes } from './activities.rules.ts';
import { findingsInInbox, findingsPath } from './finding.rules.ts';
import { failureWords, missingWords, nafWords, searchWords, stepWords } from './messages.ts';
import type { StepState } from './queries.ts';
import { stepServices } from './steps.rules.ts';

function statusOf(
  { step, progress, failure, nextAt, finishedAt }: StepState,
  isRunning: boolean,
  lang: Lang,
): string {
  const w = inLang(searchWords, lang);
  const failures = inLang(failureWords, lang);
  const counted = progress ? w.progress(progress.done, progress.total) : '';
  if (failure === 'CAPPED' || failure === 'CHANGING_CODES') return failures[failure];
  if (failure === null)
    return finishedAt && !isRunning
      ? w.finished(formatDay(finishedAt, lang), formatDay(nextAt, lang))
      : counted || w.queued;
  const cause = failure === 'BUSY' || failure === 'UNREACHABLE' ? failure : 'NOT_UNDERSTOOD';
  const advice = failure === 'REJECTED' && step === 'companies' ? failures.checkCodes : '';
  return [counted, failures[cause], advice, w.retry(formatInstant(nextAt, lang))].filter(Boolean).join(' ');
}

interface Props {
  readonly visit: Visit;
  readonly online: OnlineRegister | null;
  readonly steps: readonly StepState[];
  /** See `countMissing`. */
  readonly missing: number;
}

/** Where each part of the search stands. Folded once all is finished. */
export function SearchProgress({ visit: { lang, href, ctx }, online, steps, missing }: Props): VNode {
  const w = inLang(searchWords, lang);
  if (online === null || steps.length === 0) return <p>{w.off}</p>;
  const isAllowed = ({ step }: StepState): boolean => online.services[stepServices[step]] !== null;
  const isRunning = (one: StepState): boolean =>
    one.progress !== null || one.finishedAt === null || one.nextAt <= ctx.now();
  const hasFailed = missing > 0 || steps.some((one) => isAllowed(one) && one.failure !== null);
  const lines = (
    <ul>
      {steps.map((one) => (
        <li key={one.step}>
          <strong>{stepWords[one.step][lang]}.</strong>{' '}
          {one.step === 'companies' && missing > 0 && `${missingWords.kept[lang](missing)} `}
          {isAllowed(one) ? statusOf(one, isRunning(one), lang) : w.notAllowed}
        </li>
      ))}
    </ul>
  );
  if (!hasFailed && !steps.some((one) => isAllowed(one) && isRunning(one)))
    return (
      <details>
        <summary>{w.upToDate}</summary>
        {lines}
      </details>
    );
  return (
    <Notice kind={hasFailed ? 'warning' : 'info'} title={hasFailed ? w.incomplete : w.running}>
      {lines}
      <p class="row">
        <a href={href(findingsInInbox)}>{w.refresh}</a>
        {missing > 0 && <a href={href(`${findingsPath}/reglages`)}>{missingWords.review[lang]}</a>}
      </p>
    </Notice>
  );
}

/** Asks about the codes of activity that need the team's choice. */
export function ActivityNotice({
  visit: { lang, href },
  criteria,
}: {
  readonly visit: Visit;
  readonly criteria: ActivityCriteria;
}): VNode | null {
  const w = inLang(nafWords, lang);
  const unanswered = unansweredCodes(criteria).join(', ');
  const unknown = unknownCodes(criteria.activities).join(', ');
  if (unanswered === '' && unknown === '') return null;
  return (
    <Notice kind={unknown ? 'warning' : 'info'}>
      {unknown && <p>{w.unknown(unknown)}</p>}
      {unanswered && <p>{w.unanswered(unanswered)}</p>}
      <p>
        <a href={href(`${findingsPath}/reglages`)}>{w.review}</a>
      </p>
    </Notice>
  );
}
