import { present } from '#kit/base/result.ts';
import { withPauses } from '#kit/base/sequence.ts';
import type { Tx } from '#kit/db/database.ts';
import { sourceKey } from '#register/actors/model/actor-fields.rules.ts';
import type { ImportSource } from '#register/actors/model/import-plan.rules.ts';
import { storeSource } from '#register/actors/sources/actions.ts';
import { sourceWriter } from '#register/actors/sources/batch.actions.ts';
import type { PlanOrigin } from '../place-plan.rules.ts';
import type { PlannedRow } from '../plan-import.rules.ts';
import { inRowBatches } from './limits.rules.ts';

type CitingRow = Pick<PlannedRow, 'source'>;

export interface RowSources {
  readonly listId: string;
  originOf(row: CitingRow): PlanOrigin;
  /** Numbers the sources in the order in which they are asked about. */
  rankOf(row: CitingRow): number;
  /** The origin of the first row that had this source. */
  atRank(rank: number): PlanOrigin;
}

/** Keeps the source of the list and those that its rows cite; answers which is the source of a row. */
export async function storeRowSources(
  tx: Tx,
  list: ImportSource,
  rows: Iterable<PlannedRow>,
  at: Date,
): Promise<RowSources> {
  const listId = await storeSource(tx, list, at);
  const ids = new Map([[wordsOf(list), listId]]);
  const write = sourceWriter(tx, at);
  for await (const batch of withPauses(inRowBatches(rows, (row) => row.cells))) {
    const cited = batch.flatMap(({ source, changes, links, site, figures = [] }) => {
      const brings = changes.length + links.length + figures.length > 0 || site !== null;
      return source !== null && brings && !ids.has(wordsOf(source)) ? source : [];
    });
    if (cited.length === 0) continue;
    const idOf = await write(cited);
    for (const source of cited) ids.set(wordsOf(source), idOf(source));
  }
  const originFrom = (own: ImportSource): PlanOrigin => {
    const { mark, readOn } = own;
    return { sourceId: ids.get(wordsOf(own)) ?? listId, sourceKey: sourceKey(own), mark, readOn };
  };
  const listOrigin = originFrom(list);
  const originOf = ({ source }: CitingRow): PlanOrigin => (source ? originFrom(source) : listOrigin);
  const ranks = new Map<string, number>();
  const firstOrigins: PlanOrigin[] = [];
  return {
    listId,
    originOf,
    rankOf(row) {
      const origin = originOf(row);
      const rank = ranks.get(origin.sourceId) ?? firstOrigins.push(origin) - 1;
      ranks.set(origin.sourceId, rank);
      return rank;
    },
    atRank: (rank) => present(firstOrigins[rank], 'a rank was given to a source'),
  };
}

function wordsOf({ title, publisher, url, published, licence }: ImportSource): string {
  return JSON.stringify([title, publisher, url, published, licence]);
}
