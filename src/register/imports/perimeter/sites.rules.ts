// The organisations that a file's rows put both inside and outside the perimeter, or give only a branch inside.
import { withPauses } from '#kit/base/sequence.ts';
import { plainWords } from '#kit/base/text.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { isBasedInside, type ListedSite } from '#register/actors/places/head-office.rules.ts';
import type { MatchedRow } from '../plan-import.rules.ts';
import { statusKey } from '../visibility/rules.ts';

const headOffice =
  /^(?:(?:est|is|etablissement) ?)?(?:siege(?: social)?|hq|head ?office|headquarters?)$|^etablissement principal$/;

/** Its cells may say yes or no. */
function headOfficeColumns(columns: readonly MappedColumn[]): MappedColumn[] {
  return columns.filter(({ heading }) => headOffice.test(plainWords(heading)));
}

/** Tells whether a row is its company's head office, if the row says. */
export function headOfficeReader(
  columns: readonly MappedColumn[],
): (cells: readonly string[]) => boolean | undefined {
  const asking = headOfficeColumns(columns);
  return (cells) => {
    const answers = asking.map(({ index }) => statusKey(cells[index] ?? ''));
    const isNamed = (cell: string): boolean => cell.length <= 30 && headOffice.test(plainWords(cell));
    if (answers.includes('yes') || cells.some(isNamed)) return true;
    return answers.includes('no') ? false : undefined;
  };
}

/** By actor. The order of the rows does not count. */
export async function actorsOnBothSides(
  rows: Iterable<MatchedRow>,
  columns: readonly MappedColumn[],
  repeated: ReadonlyMap<string, unknown>,
): Promise<Map<string, 'local_site' | 'head_office'>> {
  const readHeadOffice = headOfficeReader(columns);
  const namesBranches = headOfficeColumns(columns).length > 0;
  const sites = new Map<string, ListedSite<boolean>[]>();
  for await (const { actor, row } of withPauses(repeated.size > 0 || namesBranches ? rows : [])) {
    if (actor === null || (row.side !== 'inside' && row.side !== 'outside')) continue;
    if (!repeated.has(actor) && !(namesBranches && readHeadOffice(row.cells) === false)) continue;
    sites
      .getOrInsert(actor, [])
      .push({ place: row.side === 'inside', isHeadOffice: readHeadOffice(row.cells) });
  }
  const found = new Map<string, 'local_site' | 'head_office'>();
  for (const [actor, own] of sites) {
    if (!own.some(({ place }) => place)) continue;
    if (!isBasedInside(own, Boolean)) found.set(actor, 'local_site');
    else if (own.some(({ place }) => !place)) found.set(actor, 'head_office');
  }
  return found;
}
