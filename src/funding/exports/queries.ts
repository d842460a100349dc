import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { among } from '#kit/db/parameters.ts';
import { type Batches, readAhead } from '#kit/formats/csv-stream.ts';
import { readAwards } from '../applications/queries.ts';
import { readInKind } from '../in-kind/queries.ts';
import { selectEntries } from '../ledger/entries.queries.ts';
import { readEnvelopes } from '../ledger/envelopes.queries.ts';
import type { Entry } from '../model/entry.rules.ts';
import type { ExportBooks, Scope } from './files.rules.ts';

type Db = Pick<Ctx, 'db'>;

export async function readExportBooks(ctx: Db, scope: Scope, publicUrl: string): Promise<ExportBooks> {
  const isOurs = ({ standing }: Pick<Scope, 'standing'>) => standing === scope.standing;
  return {
    ...scope,
    publicUrl,
    awards: await readAwards(ctx, (call) => isOurs(call.envelope)),
    envelopes: (await readEnvelopes(ctx)).filter(isOurs),
    inKind: (await readInKind(ctx)).filter(isOurs),
  };
}

function ours({ envelopes }: ExportBooks) {
  const ids = envelopes.map((one) => one.id);
  return among('envelope_id', ids);
}

/** The entries that exist now, in batches. They never change, so each iteration gives the same ones. */
export async function readLedger(ctx: Db, books: ExportBooks): Promise<Batches<Entry>> {
  const { rows } = await sql<{ seqs: string | null }>`
    select string_agg(seq::text, ',' order by seq) as seqs from funding.entry where ${ours(books)}`.execute(
    ctx.db,
  );
  const seqs = rows[0]?.seqs?.split(',').map(Number) ?? [];
  const read = (some: readonly number[]): Promise<Entry[]> =>
    selectEntries(ctx).where(sql<boolean>`seq = any(${some}::bigint[])`).orderBy('seq').execute();
  return { [Symbol.asyncIterator]: () => readAhead(seqs, read) };
}

export function readEndowments(ctx: Db, books: ExportBooks): Promise<Entry[]> {
  return selectEntries(ctx).where(ours(books)).where('award_id', 'is', null).orderBy('seq').execute();
}

/** Those in which something was entered. */
export async function readLedgerYears(ctx: Db, books: ExportBooks): Promise<string[]> {
  const { rows } = await sql<{ year: string }>`
    select distinct to_char(starts_on, 'YYYY') as year from funding.turnover
    where ${ours(books)} and grain = 'month' order by 1`.execute(ctx.db);
  return rows.map((row) => row.year);
}
