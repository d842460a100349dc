// An action's dates on the project's page: its bar, its delay and today.
import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { daysBetween, lastDay } from '#kit/dates/calendar.ts';
import { formatPartialDate, formatShortDate } from '#kit/dates/partial-date.ts';
import { shownDates } from '../../candidature/plan/blocks.rules.ts';
import { Period } from '../../candidature/plan/tables.component.tsx';
import type { PlanAction } from '../../model/plan.rules.ts';
import type { ActionProgress, PlanProgress } from '../../model/progress.rules.ts';
import { newsWords, projectWords } from './messages.ts';

interface Props {
  readonly lang: Lang;
  readonly progress: PlanProgress;
  readonly row: ActionProgress;
}

/** From 0 to 1 within the plan's years. */
function position({ years }: PlanProgress, day: string): number {
  const start = `${years[0]}-01-01`;
  return daysBetween(start, day) / daysBetween(start, `${years.at(-1)}-12-31`);
}

/** A late action runs on until it is expected, or at least until today. */
function Delay({ progress, row: { action, state, expectedEnd } }: Omit<Props, 'lang'>): VNode | null {
  if (state !== 'late' || !action.end) return null;
  const from = position(progress, lastDay(action.end));
  const expected = position(progress, lastDay(expectedEnd ?? action.end));
  const to = Math.min(1, Math.max(expected, position(progress, progress.day)));
  const style = { '--from': from.toFixed(3), '--size': (to - from).toFixed(3) };
  return to > from ? <span class="project-delay" style={style} /> : null;
}

function periodText(action: PlanAction, lang: Lang): string {
  const dates = Object.values(shownDates(action));
  if (!dates.some(Boolean)) return formatPartialDate(null, lang);
  return [...new Set(dates)].map((date) => (date ? formatShortDate(date, lang) : '…')).join(' – ');
}

/** The drawing repeats what the texts and the state say. */
export function Dates({ lang, progress, row }: Props): VNode {
  const { action, filed, expectedEnd } = row;
  const period = periodText(action, lang);
  const filedPeriod = filed ? periodText(filed, lang) : period;
  const today = position(progress, progress.day);
  return (
    <div class="project-dates">
      <div class="project-bar">
        <Period
          plan={{ ...progress.current, years: progress.years }}
          action={{ ...action, ...shownDates(action) }}
        />
        <Delay progress={progress} row={row} />
        {today >= 0 && today <= 1 && <span class="project-today" style={{ '--from': today.toFixed(3) }} />}
      </div>
      <small class="nowrap">{period}</small>{' '}
      {filedPeriod !== period && <small>{projectWords.filed[lang](filedPeriod)}</small>}
      {expectedEnd && expectedEnd !== action.end && (
        <small>{`${newsWords.expectedEnd[lang]} ${formatShortDate(expectedEnd, lang)}`}</small>
      )}
    </div>
  );
}
