import { rowCounter } from '#kit/cache/row-counter.ts';
import { byName, type ListedRow } from '#register/actors/core/listed.queries.ts';
import type { SectorSet } from './leading-sectors.rules.ts';

const bySet = rowCounter<ListedRow>(byName, (row) => [[...row.domains, ...row.subdomains].join('\n')]);

/** These actors, grouped by their sectors. After an edit, only the edited actor is counted again. */
export function sectorSets(rows: readonly ListedRow[]): SectorSet[] {
  return Array.from(bySet(rows), ([codes, count]) => ({ codes: codes.split('\n'), count }));
}
