import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { linkTopicName, savedLetterhead, undeliveredAbout } from '#people/public.ts';
import { signUpLinkKind } from './link-kind.rules.ts';
import type { CallContact, SignUp, SignUpCall } from './rules.ts';
import type { SignUpTables } from './tables.ts';

/** The sign-ups and invitations with this value that wait for their confirmation, oldest first. */
export function pendingSignUps(
  ctx: Pick<Ctx, 'db' | 'now'>,
  column: 'organisation_id' | 'needs_approval' | 'call',
  value: string | boolean,
): Promise<SignUp[]> {
  return ctx.db
    .withTables<SignUpTables>()
    .selectFrom('intake.sign_up')
    .selectAll()
    .where(column, '=', value)
    .where('confirmed_at', 'is', null)
    .where('expires_at', '>', ctx.now())
    .orderBy('id')
    .execute();
}

/** The ids of the organisation's invitations whose mail will not arrive. */
export async function undeliveredInvitations(
  ctx: Pick<Ctx, 'db'>,
  organisationId: string,
): Promise<Set<string>> {
  const { rows } = await sql<{ id: string; hash: string }>`select id, token_hash as hash from intake.sign_up
    where organisation_id = ${organisationId} and token_hash is not null`.execute(ctx.db);
  const failed = await undeliveredAbout(
    ctx,
    linkTopicName(signUpLinkKind),
    rows.map((row) => row.hash),
  );
  return new Set(rows.flatMap((row) => (failed.has(row.hash) ? row.id : [])));
}

export interface SignedUp {
  readonly organisationId: string;
  /** Its name today. */
  readonly name: string;
  readonly at: Date;
}

/** The organisations that a sign-up created, for one call or for any, latest first. */
export async function signedUpOrganisations(ctx: Pick<Ctx, 'db'>, call: string | null): Promise<SignedUp[]> {
  const { rows } = await sql<SignedUp>`
    select organisation.id as "organisationId", organisation.name, confirmed_at as at
    from intake.sign_up join people.organisation on organisation.id = organisation_id
    where confirmed_at is not null and call = coalesce(${call}, call)
    order by confirmed_at desc, sign_up.id desc`.execute(ctx.db);
  return rows;
}

export async function contactOf(ctx: Pick<Ctx, 'db'>, { contact }: SignUpCall): Promise<CallContact> {
  if (contact.details !== null || contact.organisationId === null) return contact;
  const letterhead = await savedLetterhead(ctx, contact.organisationId);
  return { name: contact.name, details: letterhead.contact || letterhead.address || null };
}
