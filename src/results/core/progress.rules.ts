// What the other modules measured, as figures.
import type { PlanOutcome, PublicCommitment } from '#label/public.ts';
import type { IndicatorProgress, Total } from '#network/public.ts';
import { type ChangePart, hasTimeLeft, type Level, type Split } from '#register/public.ts';
import { type Figure, type FigureKey, knownFigure } from './figure.rules.ts';

export function levelFigure(key: FigureKey, level: Level | null | undefined, href: string): Figure {
  if (!level) return { key, value: null, href };
  const { value, known, of, inBrackets, year } = level;
  return {
    key,
    value,
    href,
    known,
    of,
    isFloor: inBrackets > 0,
    ...(year !== null && { date: String(year) }),
    ...(year !== null && key.startsWith('jobs') && { years: String(year) }),
  };
}

/** A value that nobody measured since the label is no present value. */
export function indicatorFigures(
  name: 'jobs' | 'companies',
  indicator: IndicatorProgress | undefined,
  href: string,
  day: string,
): Figure[] {
  const { baseline, present, target, state, isReached = null, progress = null } = indicator ?? {};
  return [
    {
      ...levelFigure(`${name}Baseline`, baseline, href),
      date: baseline?.on ?? null,
      isRestated: Boolean(baseline?.restated.length),
    },
    levelFigure(`${name}Present`, state === 'not_measured' ? null : present, href),
    {
      key: `${name}Target`,
      value: target?.value ?? null,
      date: target?.due ?? null,
      href,
      verdict: { isReached, progress },
      hasTimeLeft: hasTimeLeft(target?.due, day),
    },
  ];
}

export function yearsBetween(...years: readonly (string | number | null | undefined)[]): string {
  return [...new Set(years.filter(Boolean))].join(' → ');
}

/** The overall change leads. What a longer directory adds to it is said at once, so that it is not read as growth. */
export function changeHeadlines(figures: readonly Figure[]): FigureKey[] {
  return [
    knownFigure(figures, 'jobsTotalChange') ? 'jobsTotalChange' : 'jobsChange',
    'jobsSame',
    ...(knownFigure(figures, 'jobsListed')?.value ? (['jobsListed'] as const) : []),
  ];
}

const partKeys = [
  ['same', 'jobsSame'],
  ['founded', 'jobsFounded'],
  ['listed', 'jobsListed'],
  ['closed', 'jobsClosed'],
] as const;

/** The change in jobs, then its parts. That of the same companies is unknown until one of them is measured again. */
export function splitFigures(
  split: Split | null | undefined,
  hrefOf: (part: ChangePart | null) => string,
): Figure[] {
  const measured = split?.isMeasured && split.change !== null ? split : null;
  const parts = partKeys.map(([part, key]): Figure => {
    const own = measured?.parts[part];
    const isKnown = own && (part !== 'same' || measured.growth !== null || own.change !== 0);
    const covered = part === 'same' ? measured?.growth : own;
    return { key, value: isKnown ? own.change : null, known: covered?.companies ?? null, href: hrefOf(part) };
  });
  const years = yearsBetween(measured?.before?.year, measured?.after?.year);
  return [{ key: 'jobsChange', value: measured?.change ?? null, years, href: hrefOf(null) }, ...parts];
}

export function keptFigure(commitments: readonly Pick<PublicCommitment, 'standing'>[], href: string): Figure {
  const due = commitments.filter((one) => one.standing !== 'void');
  const kept = due.filter((one) => one.standing === 'kept');
  const known = due.filter(({ standing }) => standing !== 'announced' && standing !== 'valued').length;
  return {
    key: 'commitmentsKept',
    known: due.length > 0 ? known : null,
    value: due.length > 0 ? kept.length : null,
    of: due.length || null,
    href,
  };
}

const countKeys = { actionsOnCourse: 'onCourse', actionsLate: 'late', actionsSilent: 'silent' } as const;
const sumKeys = {
  planSpent: 'spent',
  planCosts: 'planned',
  planReceived: 'received',
  planDue: 'due',
} as const;

/** Of one plan, or added up. Without any, they are unknown. */
export function planFigures(plans: readonly PlanOutcome[]): Figure[] {
  const sum = (amounts: readonly (number | null)[]): number | null =>
    amounts.reduce((total, one) => (one === null ? total : (total ?? 0) + one), null);
  const counts = Object.entries(countKeys).map(([key, name]) => ({
    key: key as FigureKey,
    value: sum(plans.map((one) => one.counts[name])),
    of: name === 'onCourse' ? sum(plans.map((one) => one.counts.actions)) : null,
  }));
  const sums = Object.entries(sumKeys).map(([key, name]) => ({
    key: key as FigureKey,
    value: sum(plans.map((one) => one.whole[name].amount)),
    isFloor: plans.some((one) => one.whole[name].precision !== 'exact'),
  }));
  return [...counts, ...sums].map((one) => ({ ...one, href: null }));
}

/** A cohort that was published after the day does not count, nor does one of which no member can be shown. */
export function championsFigure(
  total: Total | null | undefined,
  siteUrl: string | null,
  day: string,
): Figure {
  if (!total?.value || (total.date && total.date > day)) return { key: 'champions', value: null, href: null };
  const href = siteUrl === null || total.path === null ? null : siteUrl.replace(/\/$/, '') + total.path;
  return { key: 'champions', value: total.value, date: total.date, href };
}
