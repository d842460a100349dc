import type { Ctx } from '#kit/context/ctx.ts';
import type { PeopleTables } from '../core/tables.ts';
import { emailChangeLinkKind } from '../links/kinds.rules.ts';
import { readLink, type StoredLink } from '../links/queries.ts';

export type Account = PeopleTables['people.person'];
export type EmailChange = PeopleTables['people.email_change'];

export function findAccount(ctx: Pick<Ctx, 'db'>, personId: string): Promise<Account> {
  return ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.person')
    .selectAll()
    .where('id', '=', personId)
    .executeTakeFirstOrThrow();
}

/** This person's open request. */
export function findEmailChange(
  ctx: Pick<Ctx, 'db' | 'now'>,
  personId: string,
): Promise<EmailChange | undefined> {
  return ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.email_change')
    .selectAll()
    .where('person_id', '=', personId)
    .where('expires_at', '>', ctx.now())
    .executeTakeFirst();
}

/** This person's request with this token, open or not. */
export async function findEmailChangeLink(
  ctx: Pick<Ctx, 'db' | 'now'>,
  personId: string,
  token: string,
): Promise<StoredLink<EmailChange> | null> {
  const link = await readLink<EmailChange>(ctx, emailChangeLinkKind, token);
  return link?.row.person_id === personId ? link : null;
}
