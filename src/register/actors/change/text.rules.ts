import { counted } from '#kit/base/grammar.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { lowerBoundWords } from '../figures/lower-bounds.rules.ts';
import { type ChangePart, changeParts, type Level, type Split } from './split.rules.ts';
import type { Verdict } from './verdict.rules.ts';

export const changePartNames: Readonly<Record<ChangePart, Said>> = {
  same: { fr: 'Mêmes entreprises', en: 'Same companies' },
  founded: { fr: 'Créées depuis', en: 'Founded since' },
  listed: { fr: 'Nouvellement recensées ou mesurées', en: 'Newly listed or measured' },
  closed: { fr: 'Fermées ou sorties de l’annuaire', en: 'Closed or no longer listed' },
};

const notMeasuredAgain: Said = { fr: 'Sans nouvelle mesure exacte', en: 'No new exact measurement' };

export interface SplitRow {
  readonly name: string;
  readonly companies: number;
  readonly change: number | null;
}

/** The parts that have a company. Those whose change nobody knows are not counted among the same companies. */
export function splitRows({ parts, growth }: Split, lang: Lang): SplitRow[] {
  const measured = growth?.companies ?? 0;
  return [
    ...changeParts.map((part) => ({
      name: changePartNames[part][lang],
      companies: part === 'same' ? measured : parts[part].companies,
      change: parts[part].change,
    })),
    { name: notMeasuredAgain[lang], companies: parts.same.companies - measured, change: null },
  ].filter((row) => row.companies > 0);
}

export function signedText(value: number, lang: Lang): string {
  return (value > 0 ? '+' : value < 0 ? '−' : '') + formatNumber(Math.abs(value), lang);
}

/** « 1 515 », or « au moins 1 515 » with brackets. */
export function levelText({ value, inBrackets }: Level, lang: Lang): string {
  return (inBrackets > 0 ? `${lowerBoundWords.atLeast[lang]} ` : '') + formatNumber(value, lang);
}

/** « connu pour 28 sur 30, dont 2 tranches ; au plus 1 560 ». Empty for a total that was only declared. */
export function levelCoverage({ known, of, inBrackets, ceiling }: Level, lang: Lang): string {
  if (known === null || of === null) return '';
  const [some, all] = [formatNumber(known, lang), formatNumber(of, lang)];
  const covered = { fr: `connu pour ${some} sur ${all}`, en: `known for ${some} of ${all}` }[lang];
  if (inBrackets === 0) return covered;
  const brackets = {
    fr: `, dont ${counted(inBrackets, 'fr', 'tranche')}`,
    en: `, including ${counted(inBrackets, 'en', 'bracket')}`,
  }[lang];
  if (ceiling === null) return covered + brackets;
  const most = formatNumber(ceiling, lang);
  return (
    covered + brackets + { fr: ` ; au plus ${most} pour celles-ci`, en: `; at most ${most} for these` }[lang]
  );
}

/** In whole per cent. A target that is not reached never reads 100. */
export function percentDone(progress: number): number {
  return Math.min(Math.round(progress * 100), progress < 1 ? 99 : Infinity);
}

/** Stands beside a change, so that a longer list is not read as progress. Empty for none. */
export function newlyListedText(change: number | undefined, lang: Lang): string {
  if (!change) return '';
  const text = signedText(change, lang);
  return {
    fr: `dont ${text} par recensement ou nouvelle mesure`,
    en: `of which ${text} newly listed or measured`,
  }[lang];
}

/** Follows a target. Empty where the figures do not say. */
export function verdictText({ isReached }: Verdict, lang: Lang, hasTimeLeft = false): string {
  if (isReached === null) return '';
  if (!isReached && hasTimeLeft) return { fr: 'en cours', en: 'in progress' }[lang];
  return (isReached ? { fr: 'atteinte', en: 'reached' } : { fr: 'non atteinte', en: 'not reached' })[lang];
}
