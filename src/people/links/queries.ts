import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { LinkKind } from '#kit/context/link-kind.ts';
import { hashColumn, linkHash, linkState } from './rules.ts';

/** SQL condition on the kind's table, named `alias`: the link was closed, and its row kept. */
export function isClosedLink(kind: LinkKind, alias = 'link'): RawBuilder<boolean> {
  return sql<boolean>`exists (select from people.closed_link as closed
    where closed.token_hash = ${sql.id(alias, hashColumn(kind))})`;
}

/** SQL condition on the kind's table, named `alias`: the link has this secret, expired or not. A closed link is unknown. */
export function hasSecret(kind: LinkKind, secret: string, alias = 'link'): RawBuilder<boolean> {
  const matches = sql<boolean>`${sql.id(alias, hashColumn(kind))} = ${linkHash(secret)}`;
  return kind.revoke === 'close' ? sql<boolean>`(${matches} and not ${isClosedLink(kind, alias)})` : matches;
}

export interface StoredLink<Row> {
  readonly row: Row;
  readonly state: 'open' | 'used' | 'expired';
}

/** The link with this secret; null if it is unknown or closed. It is `used` once its `used_at` is set. */
export async function readLink<Row>(
  ctx: Pick<Ctx, 'db' | 'now'>,
  kind: LinkKind,
  secret: string,
): Promise<StoredLink<Row> | null> {
  const { rows } = await sql<Row & { expires_at?: Date; used_at?: Date | null }>`
    select * from ${sql.table(kind.table)} as link where ${hasSecret(kind, secret)}`.execute(ctx.db);
  const [row] = rows;
  if (!row) return null;
  return { row, state: linkState(row.expires_at ?? null, ctx.now(), row.used_at ? 'used' : null) };
}
