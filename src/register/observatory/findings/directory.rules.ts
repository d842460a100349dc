// What the findings counted from a territory's public directory have in common.
import type { Said } from '#kit/base/i18n.ts';
import { formatNumber, formatShare, roundedPercent } from '#kit/base/numbers.ts';
import { type FindingNote, inBoth } from './model/finding.rules.ts';

/** Where and when the directory was counted, and which companies if it holds both kinds. */
export type Counted = Pick<FindingNote, 'perimeter' | 'day'> & { readonly only?: 'real' | 'fictitious' };

export function numberText(value: number): Said {
  return inBoth((lang) => formatNumber(value, lang, 0));
}

export function shareText(share: number): Said {
  return inBoth((lang) => formatShare(100 * roundedPercent(share, 0), lang));
}

export function directoryNote({ perimeter, day }: Counted, definition: Said): FindingNote {
  const source = {
    fr: 'annuaire public du territoire, qui n’est pas un recensement',
    en: 'the territory’s public directory, which is not a census',
  };
  return { perimeter, day, definition, source };
}

/** Null unless one of the parts is over a third of their sum. */
export function largestPartCaveat(parts: readonly number[], of: Said): Said | null {
  const sum = parts.reduce((total, part) => total + part, 0);
  const largest = parts.reduce((most, part) => Math.max(most, part), 0);
  if (largest * 3 <= sum) return null;
  if (largest > sum)
    return {
      fr: `Une seule entreprise fait plus que la totalité ${of.fr}.`,
      en: `One company accounts for more than all of ${of.en}.`,
    };
  const share = shareText(largest / sum);
  return {
    fr: `Une seule entreprise fait ${share.fr} ${of.fr}.`,
    en: `One company accounts for ${share.en} of ${of.en}.`,
  };
}

export function joinCaveats(...caveats: readonly (Said | null | false)[]): Said | null {
  const said = caveats.flatMap((one) => one || []);
  return said.length === 0 ? null : inBoth((lang) => said.map((one) => one[lang]).join(' '));
}
