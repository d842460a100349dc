// The organisations that a file's rows put both inside and outside the perimeter.
import { withPauses } from '#kit/base/sequence.ts';
import { plainWords } from '#kit/base/text.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { MatchedRow } from '../plan-import.rules.ts';
import { statusKey } from '../visibility/rules.ts';

const headOffice =
  /^(?:(?:est|is|etablissement) ?)?(?:siege(?: social)?|hq|head ?office|headquarters?)$|^etablissement principal$/;

function isHeadOffice(cells: readonly string[], columns: readonly MappedColumn[]): boolean {
  return columns.some(({ index, heading }) => {
    const cell = cells[index] ?? '';
    if (cell.length > 30) return false;
    return (
      headOffice.test(plainWords(cell)) || (headOffice.test(plainWords(heading)) && statusKey(cell) === 'yes')
    );
  });
}

/** By actor. It is a local site, unless a row inside says that it is the head office. The order of the rows does not count. */
export async function actorsOnBothSides(
  rows: Iterable<MatchedRow>,
  columns: readonly MappedColumn[],
  isRepeated: (actor: string) => boolean,
): Promise<Map<string, 'local_site' | 'head_office'>> {
  const inside = new Map<string, 'local_site' | 'head_office'>();
  const outside = new Set<string>();
  for await (const { actor, row } of withPauses(rows)) {
    if (actor === null || !isRepeated(actor)) continue;
    if (row.side === 'outside') outside.add(actor);
    if (row.side === 'inside' && inside.get(actor) !== 'head_office')
      inside.set(actor, isHeadOffice(row.cells, columns) ? 'head_office' : 'local_site');
  }
  return new Map([...inside].filter(([actor]) => outside.has(actor)));
}
