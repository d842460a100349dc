import {
  type FactsByType,
  type HeadlineType,
  headlineOf,
  headlineTypes,
  type PresentationGap,
} from '#register/public.ts';

/** Something to look at before a company is put forward. None prevents a publication. */
export type Check =
  | { readonly kind: PresentationGap | 'notLocal' | 'saidEnded' | 'noHeadcount' }
  | { readonly kind: 'duplicate'; readonly slug: string; readonly name: string }
  | { readonly kind: 'elsewhere'; readonly field: string; readonly name: string }
  | { readonly kind: 'oldFigure'; readonly type: HeadlineType; readonly year: number };

/** A round never expires, but a later one is probably missing after so many years. */
const roundYearsMax = 3;

/** Of the figures that its card or its ranking uses. */
export function oldFigures(readings: readonly FactsByType[], today: string): Check[] {
  return headlineTypes.flatMap((type): Check[] => {
    const years = readings.flatMap((facts) => {
      const headline = headlineOf(facts, type, today);
      const year = Number(headline.facts.at(-1)?.date.slice(0, 4));
      const isOld = type === 'round' ? Number(today.slice(0, 4)) - year > roundYearsMax : headline.stale;
      return isOld ? [year] : [];
    });
    return years.length > 0 ? [{ kind: 'oldFigure', type, year: Math.min(...years) }] : [];
  });
}

export function missingHeadcount(readings: readonly FactsByType[], today: string): Check[] {
  const isKnown = readings.some((facts) => headlineOf(facts, 'headcount', today).facts.length > 0);
  return isKnown ? [] : [{ kind: 'noHeadcount' }];
}
