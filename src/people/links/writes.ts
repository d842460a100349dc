import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { LinkKind } from '#kit/context/link-kind.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import { refersTo } from '#kit/db/refers-to.ts';
import { hashColumn, linkHash, type NewLink } from './rules.ts';

/** A link, and the other columns of its row. */
export interface LinkRow {
  readonly link: NewLink;
  readonly [column: string]: unknown;
}

/** Stores links of one kind in one statement. Every row gives the same columns. */
export async function storeLinks(tx: Tx, given: readonly LinkRow[]): Promise<void> {
  if (!given[0]) return;
  const { kind } = given[0].link;
  const { table, lifetime } = kind;
  const rows = given.map(({ link, ...columns }) => ({
    ...columns,
    [hashColumn(kind)]: link.hash,
    ...(lifetime && { expires_at: link.expiresAt }),
  }));
  const columns = sql.join(Object.keys(rows[0] ?? {}).map((column) => sql.id(column)));
  await sql`insert into ${sql.table(table)} (${columns})
    select ${columns} from jsonb_populate_recordset(null::${sql.table(table)}, ${rowsAsJson(rows)}::jsonb)`.execute(
    tx,
  );
}

/**
 * Uses up a link whose table has `used_at`. False if it is unknown, expired or used: of two requests at once, the second waits
 * for the row and then finds it used.
 */
export async function useLink(tx: Tx, kind: LinkKind, secret: string, at: Date): Promise<boolean> {
  const { table, lifetime } = kind;
  const { numAffectedRows } = await sql`update ${sql.table(table)} set used_at = ${at}
    where ${sql.id(hashColumn(kind))} = ${linkHash(secret)} and used_at is null
      ${lifetime ? sql`and expires_at > ${at}` : sql``}`.execute(tx);
  return Boolean(numAffectedRows);
}

/** Revokes the links of one kind whose rows meet a condition. Answers how many were not revoked before. */
export async function revokeLinksWhere(
  tx: Tx,
  kind: LinkKind,
  which: RawBuilder<unknown>,
  at: Date,
): Promise<number> {
  const [table, hash] = [sql.table(kind.table), sql.id(hashColumn(kind))];
  const statements = {
    delete: sql`delete from ${table} where ${which}`,
    expire: sql`update ${table} set expires_at = ${at} where expires_at > ${at} and (${which})`,
    close: sql`insert into people.closed_link (token_hash)
      select ${hash} from ${table} where ${hash} is not null and (${which}) on conflict do nothing`,
  };
  return Number((await statements[kind.revoke].execute(tx)).numAffectedRows);
}

/** What a write needs to revoke links of other modules: their kinds are in `data`. */
export interface Revocation extends Pick<Ctx, 'data'> {
  readonly at: Date;
}

export interface LinkRecipient {
  readonly personId?: string | null;
  readonly email?: string | null;
}

/**
 * Revokes the links sent to an account or to an address, of these kinds. Answers how many. Call it before
 * the address is changed or erased: it is how the links are found.
 */
export async function revokeLinksOf(
  tx: Tx,
  { personId, email }: LinkRecipient,
  at: Date,
  kinds: readonly LinkKind[],
): Promise<number> {
  let count = 0;
  for (const kind of kinds) {
    const { account, address } = kind;
    if (account && personId) count += await revokeLinksWhere(tx, kind, refersTo(account, [personId]), at);
    if (address && email)
      count += await revokeLinksWhere(tx, kind, refersTo(address, [email.toLowerCase()]), at);
  }
  return count;
}
