import { sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { NumberSeries } from '#kit/context/declaration-shape.ts';
import { seriesKey } from '#kit/context/obligations.ts';
import type { ObligationRecord } from './record.rules.ts';
import { neverRestored, type RestoreState } from './rules.ts';

export async function readRestoreState({ db }: Pick<Ctx, 'db'>): Promise<RestoreState> {
  const { rows } = await sql<RestoreState>`
    select mode, address, since, backup_at as "backupAt", obligations_at as "obligationsAt", needs_review as "needsReview",
      recorded_numbers as "recordedNumbers", typed_numbers as "typedNumbers", held_since as "heldSince"
    from totem.site_state`.execute(db);
  return rows[0] ?? neverRestored;
}

interface JournalPosition {
  /** From the first entry, so that the backups of every release have it. */
  readonly siteId: string;
  readonly seq: number;
}

export async function journalPosition({ db }: Pick<Ctx, 'db'>): Promise<JournalPosition> {
  const { rows } = await sql<JournalPosition>`
    select coalesce((select left(hash, 12) from journal.entry order by seq limit 1), 'new') as "siteId", seq::float8
    from journal.head`.execute(db);
  return present(rows[0], 'the journal has a head');
}

export interface IssuedNumbers {
  readonly key: string;
  readonly series: NumberSeries;
  readonly owner: string;
  /** From the tables and from the record, the last one first. */
  readonly latest: readonly string[];
}

export async function readIssuedNumbers(
  { db, data }: Ctx,
  { recordedNumbers }: RestoreState,
): Promise<IssuedNumbers[]> {
  const all: IssuedNumbers[] = [];
  for (const series of data.flatMap((one) => one.numbers ?? [])) {
    const { rows } = await sql<{ id: string; owner: string; stored: string[] }>`
      select id::text, coalesce(owner, '') as owner, to_jsonb(array_remove(stored, null)) as stored
      from (${sql.raw(series.owners)}) as owners (id, owner, stored) order by 2, 1`.execute(db);
    for (const { id, owner, stored } of rows) {
      const key = seriesKey(series, id);
      const latest = [...new Set([...(recordedNumbers[key] ?? []), ...stored])];
      latest.sort((a, b) => b.localeCompare(a, 'en', { numeric: true }));
      all.push({ key, series, owner, latest });
    }
  }
  return all;
}

export async function readObligations(
  ctx: Ctx,
  state: RestoreState,
): Promise<Omit<ObligationRecord, 'at' | 'seq'>> {
  const obligations: ObligationRecord['obligations'] = {};
  for (const one of ctx.data.flatMap((feature) => feature.obligations ?? [])) {
    const { rows } = await sql<{ list: unknown[] | null }>`
      select json_agg(one order by one) as list from (${one.rows(ctx)}) as one`.execute(ctx.db);
    obligations[one.name] = rows[0]?.list ?? [];
  }
  const issued = await readIssuedNumbers(ctx, state);
  return {
    format: 1,
    since: state.since?.getTime() ?? 0,
    inheritsUntil: state.backupAt?.getTime() ?? state.since?.getTime() ?? 0,
    hasGap: state.backupAt !== null && state.obligationsAt === null,
    isConfirmed: state.mode === 'live',
    obligations,
    numbers: Object.fromEntries(
      issued.map(({ key, latest }) => [key, latest.concat(state.typedNumbers[key] ?? [])]),
    ),
  };
}
