import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { signedIn } from '#kit/http/route-line.ts';
import type { SignInMethod } from '../core/session.rules.ts';
import { confirmAddress } from '../sign-in/confirm-address.actions.ts';
import { notifyHolder } from '../sign-in/notice.actions.ts';
import { requiredIdentities } from '../sign-in/queries.ts';
import { signIn } from '../sign-in/session.actions.ts';
import { oidcWords } from './messages.ts';
import type { Identity } from './provider.rules.ts';
import { linkedPerson, personToLink } from './queries.ts';
import type { OidcTables } from './tables.ts';

export interface Identified {
  readonly identity: Identity;
  readonly providerName: string;
  readonly lang: Lang;
}

/** Opens a session for the account of this identity, and answers its token. Creates no account and no mandate. */
export async function signInWithIdentity(
  ctx: Ctx,
  given: Identified,
  device: string | null,
): Promise<Result<string, 'NOT_LINKED' | 'LINKED_ELSEWHERE'>> {
  const linked = await linkedPerson(ctx, given.identity);
  const personId = linked ?? (await personToLink(ctx, given.identity));
  if (personId === null) return refuse('NOT_LINKED');
  return signIn(
    ctx,
    { personId, method: 'oidc', device, lang: given.lang },
    async (tx) => {
      if (linked) return ok([]);
      const confirmed = await confirmAddress(tx, personId, { at: ctx.now(), isSignedIn: false });
      const hadTokens = await endSessionsIfRequired(ctx, tx, personId, '');
      return ok([
        ...confirmed,
        await addIdentity(tx, personId, { ...given, hadTokens }, 'verified_email', ctx.now()),
      ]);
    },
    { oidc_identity_once: 'LINKED_ELSEWHERE' as const },
  );
}

/** Links an identity to the account of somebody who is signed in, whatever its address. */
export async function linkIdentity(
  ctx: Ctx,
  personId: string,
  given: Identified,
  sessionToken: string,
): Promise<Result<unknown, 'LINKED_ELSEWHERE'>> {
  if ((await linkedPerson(ctx, given.identity)) === personId) return ok(null);
  return runAction<JournalEvent, 'LINKED_ELSEWHERE'>(ctx, {
    allowed: signedIn(),
    once: null,
    events: (event) => event,
    work: async (tx) => {
      const hadTokens = await endSessionsIfRequired(ctx, tx, personId, sessionToken);
      return ok(await addIdentity(tx, personId, { ...given, hadTokens }, 'holder', ctx.now()));
    },
    constraints: { oidc_identity_once: 'LINKED_ELSEWHERE' },
  });
}

/**
 * Where the provider replaces links, a new identity ends the account's other sessions and its API tokens, which a link may have led to.
 * Answers whether a token was revoked.
 */
async function endSessionsIfRequired(
  ctx: Ctx,
  tx: Tx,
  personId: string,
  keptToken: string,
): Promise<boolean> {
  if (ctx.requiredIssuer === undefined) return false;
  const tokens = await sql`delete from people.api_token where person_id = ${personId} returning id`.execute(
    tx,
  );
  await sql`delete from people.session where person_id = ${personId} and token_hash <> ${sha256(keptToken)}`.execute(
    tx,
  );
  return tokens.rows.length > 0;
}

async function addIdentity(
  tx: Tx,
  personId: string,
  {
    identity: { issuer, subject },
    providerName,
    lang,
    hadTokens,
  }: Identified & { readonly hadTokens: boolean },
  by: 'holder' | 'verified_email',
  at: Date,
): Promise<JournalEvent> {
  const id = newId(at);
  await tx
    .withTables<OidcTables>()
    .insertInto('people.oidc_identity')
    .values({ id, person_id: personId, issuer, subject, created_at: at })
    .execute();
  const w = inLang(oidcWords, lang);
  const body = [w.linkedBody(providerName), ...(hadTokens ? [w.tokensRevoked] : [])].join('\n\n');
  await notifyHolder(tx, personId, { subject: w.linkedSubject, body }, at);
  return { event: 'identity.linked', subject: `people/person/${personId}`, data: { identity: id, by } };
}

/**
 * Does nothing for an identity that is not this person's. Where the provider replaces links, removing the last identity would turn
 * them back on: only a session that a link opened may, which is the one that linked it or one that the operator gave.
 */
export async function unlinkIdentity(
  ctx: Ctx,
  personId: string,
  id: string,
  method: SignInMethod | null,
): Promise<Result<null, 'NOT_FOUND' | 'LAST_IDENTITY'>> {
  const event = { event: 'identity.unlinked', subject: `people/person/${personId}`, data: { identity: id } };
  return runAction<null, 'NOT_FOUND' | 'LAST_IDENTITY'>(ctx, {
    allowed: signedIn(),
    once: null,
    events: event,
    work: async (tx) => {
      await sql`select from people.person where id = ${personId} for update`.execute(tx);
      const required = await requiredIdentities({ ...ctx, db: readOnly(tx) }, personId);
      const byLink = method === 'link' || method === 'administrator_link';
      if (required.length === 1 && required[0] === id && !byLink) return refuse('LAST_IDENTITY');
      const removed = await tx
        .withTables<OidcTables>()
        .deleteFrom('people.oidc_identity')
        .where('id', '=', id)
        .where('person_id', '=', personId)
        .returning('id')
        .executeTakeFirst();
      return removed ? ok(null) : refuse('NOT_FOUND');
    },
  });
}
