import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatDay, formatInstant } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { OnlineRegister } from '#sirene/public.ts';
import { findingsPath } from './finding.rules.ts';
import { failureWords, searchWords, stepWords } from './messages.ts';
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
  if (failure === 'CAPPED') return failures.CAPPED;
  if (failure === null)
    return finishedAt && !isRunning
      ? w.finished(formatDay(finishedAt, lang), formatDay(nextAt, lang))
      : counted || w.queued;
  const cause = failure === 'BUSY' || failure === 'UNREACHABLE' ? failure : 'NOT_UNDERSTOOD';
  const advice = cause === 'NOT_UNDERSTOOD' && step === 'companies' ? failures.checkCodes : '';
  return [counted, failures[cause], advice, w.retry(formatInstant(nextAt, lang))].filter(Boolean).join(' ');
}

interface Props {
  readonly visit: Visit;
  readonly online: OnlineRegister | null;
  readonly steps: readonly StepState[];
}

/** Where each part of the search stands. Folded once all is finished. */
export function SearchProgress({ visit: { lang, href, ctx }, online, steps }: Props): VNode {
  const w = inLang(searchWords, lang);
  if (online === null || steps.length === 0) return <p>{w.off}</p>;
  const isAllowed = ({ step }: StepState): boolean => online.services[stepServices[step]] !== null;
  const isRunning = (one: StepState): boolean =>
    one.progress !== null || one.finishedAt === null || one.nextAt <= ctx.now();
  const hasFailed = steps.some((one) => isAllowed(one) && one.failure !== null);
  const lines = (
    <ul>
      {steps.map((one) => (
        <li key={one.step}>
          <strong>{stepWords[one.step][lang]}.</strong>{' '}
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
      <p>
        <a href={href(findingsPath)}>{w.refresh}</a>
      </p>
    </Notice>
  );
}
