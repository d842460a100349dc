import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import type { NamedActor } from './file-names.rules.ts';
import type { StoredLogo } from './rules.ts';

export type BatchFile = { readonly path: string } & (
  | { readonly logo: StoredLogo }
  | { readonly fault: Said }
);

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
  return rows[0] ?? null;
}

export async function namedActors(ctx: Reader): Promise<NamedActor[]> {
  const { rows } = await sql<NamedActor>`
    select id, slug, name, to_jsonb(other_names) as "otherNames", siren from register.actor
    where state = 'listed' and ${owned(ctx)} order by sort_name`.execute(ctx.db);
  return rows;
}
