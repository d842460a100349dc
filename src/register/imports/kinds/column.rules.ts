// Finds a list's column of kinds by its values.

import { mostly } from '#kit/imports/column-values.ts';
import { readKind } from '#register/actors/model/taxonomy.rules.ts';
import { type Changes, type Sample, shareOf } from '../proposals/samples.rules.ts';
import type { KnownTerms } from '../proposals/sector-columns.rules.ts';

const classifyingHeading =
  /\b(?:typ\w+|categor\w+|kind|nature|college|profil\w*|famille|class\w*|taille|size)\b/;
/** Such columns name kinds too, but not the organisation's. */
const otherHeading =
  /\b(?:clients?|clientele|customers?|cibles?|targets?|marches?|markets?|\w*cherch\w+|looking|besoins?|needs?|source|origine|prescripteurs?|contact|fonction|invest\w+|financ\w+|fund\w+|incub\w+|accompagn\w+|tutelles?|par|by|via|stade|stage|maturite|juridique|legal|tarif|notes?|tags?)\b/;

/** From 0, not at all. « Banque des Cimes » only mentions a kind, so an unknown heading needs some that are kinds' names. */
function fit({ field, words, cells }: Sample, { isKind }: KnownTerms): number {
  const share = shareOf(cells, (cell) => cell.length > 2 && cell.length <= 60 && isKind(cell));
  if (field === 'kind') return share >= 0.3 || cells.length === 0 ? 2 + share : 0;
  if (field !== null || otherHeading.test(words) || mostly('website', cells) || mostly('email', cells))
    return 0;
  if (classifyingHeading.test(words)) return share >= 0.4 ? 1 + share : 0;
  const isPlain = (cell: string): boolean =>
    readKind(cell) !== null ||
    ((!cell.includes(' ') || /^(?:unit[ée]|[ée]quipe|research) /i.test(cell)) && isKind(cell));
  return share >= 0.6 && shareOf(cells, isPlain) >= 0.3 && cells.length > 1 ? share : 0;
}

/** The column that fits best, instead of one that is only headed « Type ». */
export function kindColumn(samples: readonly Sample[], known: KnownTerms): Changes {
  const fits = samples.map((one) => fit(one, known));
  const best = fits.indexOf(Math.max(Number.MIN_VALUE, ...fits));
  if (best < 0) return [];
  return samples
    .filter(({ index, field }) => index === best || field === 'kind')
    .map(({ index }) => [index, index === best ? 'kind' : null]);
}
