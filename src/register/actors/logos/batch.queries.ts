import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { formerNamesOf } from '../actors/former-names.queries.ts';
import { cachedRows, type Those } from '../core/cache.queries.ts';
import { byName } from '../core/listed.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import type { NamedActor } from './file-names.rules.ts';
import type { StoredLogo } from './rules.ts';

export type BatchFile = {
  /** A file's name, or the address of a download. */
  readonly path: string;
  /** Whom it was downloaded for. */
  readonly actorId?: string;
} & ({ readonly logo: StoredLogo } | { readonly fault: Said });

export interface LogoBatch {
  readonly id: string;
  readonly state: 'draft' | 'applied' | 'undone';
  readonly files: readonly BatchFile[];
  readonly changes: readonly {
    readonly actorId: string;
    readonly sha256: string;
    readonly before: StoredLogo | null;
  }[];
}

export async function findBatch(ctx: Reader, id: string): Promise<LogoBatch | null> {
  if (!isId(id)) return null;
  const { rows } =
    await sql<LogoBatch>`select id, state, files, changes from register.logo_batch where id = ${id} and ${owned(ctx)}`.execute(
      ctx.db,
    );
  const [batch = null] = rows;
  return batch && isDownloaded(batch) ? { ...batch, files: await afterMerges(ctx, batch.files) } : batch;
}

/** One file for each actor. That of a profile merged since the download goes to the survivor, unless it has its own logo. */
async function afterMerges(ctx: Reader, files: readonly BatchFile[]): Promise<BatchFile[]> {
  const { rows } = await sql<{ id: string; survivorId: string }>`
    select id, survivor_id as "survivorId" from register.actor where survivor_id is not null and ${owned(ctx)}`.execute(
    ctx.db,
  );
  const survivors = new Map(rows.map(({ id, survivorId }) => [id, survivorId]));
  const byActor = Map.groupBy(files, ({ actorId = '' }) => survivors.get(actorId) ?? actorId);
  return [...byActor].flatMap(([actorId, own]) => {
    const logos = own.filter((file) => 'logo' in file);
    const best = logos.find((file) => file.actorId === actorId) ?? logos[0] ?? own[0];
    return best ? [{ ...best, actorId }] : [];
  });
}

export function isDownloaded({ files }: LogoBatch): boolean {
  return files[0]?.actorId !== undefined;
}

export interface BatchSummary extends Pick<LogoBatch, 'id' | 'state'> {
  readonly at: Date;
  readonly count: number;
}

export async function lastBatches(ctx: Reader): Promise<BatchSummary[]> {
  const { rows } = await sql<BatchSummary>`
    select id, state, (select min(at) from journal.entry where subject = 'register/logos/' || batch.id) as at,
      jsonb_array_length(case when state = 'draft' then jsonb_path_query_array(files, '$[*].logo.sha256') else changes end) as count
    from register.logo_batch as batch where ${owned(ctx)} order by id desc limit 5`.execute(ctx.db);
  return rows;
}

/** The listed actors, by name. */
export const namedActors = cachedRows(
  async (ctx: Reader, those: Those): Promise<(NamedActor & { sortName: string })[]> => {
    const { rows } = await sql<NamedActor & { sortName: string }>`
      select id, slug, name, sort_name as "sortName", siren,
        to_jsonb(other_names || ${formerNamesOf('actor.id')}) as "otherNames" from register.actor
      where state = 'listed' and ${owned(ctx)} and ${those('id')}`.execute(ctx.db);
    return rows;
  },
  { compare: byName },
);
