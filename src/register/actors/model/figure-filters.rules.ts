import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';

/** Limits on an actor's latest headcount, and on the euros that it raised in all. Each is a parameter of the list's address. */
export const figureFilters = ['headcountMin', 'headcountMax', 'raisedMin'] as const;
export type FigureFilter = (typeof figureFilters)[number];
export type FigureFilters = { readonly [F in FigureFilter]?: number };

export const figureFilterLabels: Readonly<Record<FigureFilter, Said>> = {
  headcountMin: { fr: 'Effectif minimum', en: 'Minimum headcount' },
  headcountMax: { fr: 'Effectif maximum', en: 'Maximum headcount' },
  raisedMin: { fr: 'Fonds levés minimum (€)', en: 'Minimum funds raised (€)' },
};

/** The limits that are set. */
export function figureLimits(filters: FigureFilters): [FigureFilter, number][] {
  return figureFilters.flatMap((name): [FigureFilter, number][] => {
    const limit = filters[name];
    return limit === undefined ? [] : [[name, limit]];
  });
}

export function limitText(name: FigureFilter, limit: number, lang: Lang): string {
  return `${figureFilterLabels[name][lang]}${lang === 'fr' ? '\u00a0' : ''}: ${formatNumber(limit, lang)}`;
}
