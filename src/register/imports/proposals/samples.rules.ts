// The first rows of a list, column by column, as the rules of this folder read them.
import { plainWords } from '#kit/base/text.ts';
import { cleanCell } from '#kit/fields/cells.ts';
import { samplesOf } from '#kit/imports/column-values.ts';
import { withoutPageLinks } from '#kit/imports/rows.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';

export interface Sample {
  readonly index: number;
  readonly heading: string;
  /** The heading in plain words: "yearFounded" is "year founded". */
  readonly words: string;
  /** The field proposed so far. */
  readonly field: string | null;
  /** Without the cells that say nothing. */
  readonly cells: readonly string[];
}

/** The fields that a rule changes, by column. */
export type Changes = readonly (readonly [index: number, field: string | null])[];

const missingTexts = [
  /^(?:\p{L}+ ){0,2}(?:non |in)(?:disponible|trouvée?|précisée?|spécifiée?|renseignée?)s?\.?$/iu,
  /^(?:\p{L}+ ){0,2}(?:not |un)(?:available|found|specified|provided)\.?$/iu,
  /^(?:no|pas de|aucune?) (?:description|site|site web|website|logo|cat[ée]gor(?:y|ie))(?: available| disponible)?\.?$/i,
  /^(?:\[(?:removed|deleted|redacted)\]|nan|undefined)$/i,
];

/** What a listing writes in place of a value, such as « Catégorie non disponible ». In a team's own column, it may be a value. */
export function saysMissing(cell: string): boolean {
  return cell.length <= 40 && missingTexts.some((text) => text.test(cell));
}

export function sampleOf(
  index: number,
  heading: string,
  field: string | null,
  rows: readonly SheetRow[],
): Sample {
  const cells = samplesOf(rows, index)
    .map((cell) => cleanCell(withoutPageLinks(cell)).text)
    .filter((cell) => cell !== '' && !saysMissing(cell));
  const words = plainWords(heading.replace(/(\p{Ll})(\p{Lu}|\d)/gu, '$1 $2'));
  return { index, heading, words, field, cells };
}

/** From 0 to 1. Zero without an item. */
export function shareOf<Item>(items: readonly Item[], test: (item: Item) => unknown): number {
  return items.filter((item) => test(item)).length / Math.max(1, items.length);
}

/** The first thousand cells, then one in fifty: a long file may be several lists put end to end. */
export function* spreadCells(cells: Iterable<string>): Generator<string, void, undefined> {
  let count = 0;
  for (const cell of cells) {
    if (count < 1_000 || count % 50 === 0) yield cell;
    count += 1;
  }
}
