import { sql } from 'kysely';
import { type JournalEvent, record } from '#journal/record.ts';
import { addressIn, type Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { assert, ok, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { realMandates } from '../core/demo.queries.ts';
import { longLinkHours } from '../core/session.rules.ts';
import type { PeopleTables } from '../core/tables.ts';
import { signInLinkKind } from '../links/kinds.rules.ts';
import { newLink } from '../links/rules.ts';
import { revokeLinksWhere, storeLinks } from '../links/writes.ts';

/** What the one who runs the machine gives: an address in lower case and a name. */
export interface Administrator {
  readonly email: string;
  readonly name: string;
}

/**
 * Makes this person an administrator of the instance and answers the token of a sign-in link, for whoever holds the
 * machine: on an empty instance nobody could give the first mandate, and without a mail server nobody could receive a link.
 * Done twice, the mandate stays one and the link is new.
 */
export async function appointAdministrator(ctx: Ctx, { email, name }: Administrator): Promise<string> {
  const at = ctx.now();
  const link = newLink(signInLinkKind, at);
  const done = await record<string, never>(
    ctx,
    (personId) => ({ event: 'administrator.appointed', subject: `people/person/${personId}` }),
    async (tx) => {
      const db = tx.withTables<PeopleTables>();
      await db
        .insertInto('people.organisation')
        .values({ id: newId(at), slug: 'instance', name: 'Cette instance de Totem', kind: 'instance' })
        .onConflict((conflict) => conflict.column('slug').doNothing())
        .execute();
      await db
        .insertInto('people.person')
        .values({ id: newId(at), name, email, standing: 'user', created_at: at })
        .onConflict((conflict) => conflict.column('email').doNothing())
        .execute();
      const personId = await idOf(tx, email);
      await grantOnce(tx, personId, at);
      await storeLinks(tx, [
        {
          link,
          person_id: personId,
          return_path: '/mandats',
          administrator: true,
          printed: true,
          created_at: at,
        },
      ]);
      return ok(personId);
    },
  );
  return present(done.ok ? link.secret : null, 'appointing an administrator cannot be refused');
}

async function idOf(tx: Tx, email: string): Promise<string> {
  const { id } = await tx
    .withTables<PeopleTables>()
    .selectFrom('people.person')
    .select('id')
    .where('email', '=', email)
    .executeTakeFirstOrThrow();
  return id;
}

async function grantOnce(tx: Tx, personId: string, at: Date): Promise<void> {
  const db = tx.withTables<PeopleTables>();
  const { id } = await db
    .selectFrom('people.organisation')
    .select('id')
    .where('slug', '=', 'instance')
    .executeTakeFirstOrThrow();
  await db
    .insertInto('people.mandate')
    .values({
      id: newId(at),
      person_id: personId,
      organisation_id: id,
      role: 'administrator',
      starts_on: civilDay(at),
      ends_on: null,
      granted_by: 'command-line',
    })
    .onConflict((conflict) => conflict.doNothing())
    .execute();
}

interface UndeliveredLink {
  readonly messageId: string;
  readonly subject: string;
  readonly link: string;
}

export interface PersonalLinks {
  /** A new sign-in link; null when no account has this address. */
  readonly link: string | null;
  /** Personal links in messages that no mail server took, newest first. */
  readonly undelivered: readonly UndeliveredLink[];
}

/** The links of an address, for the server's operator to pass on. No route may call this: it signs in as anybody. */
export async function issuePersonalLinks(
  ctx: Ctx,
  email: string,
  publicUrl: string,
  lang: Lang = 'fr',
): Promise<PersonalLinks> {
  const at = ctx.now();
  const events: JournalEvent[] = [];
  const done = await record<PersonalLinks, never>(
    { ...ctx, author: { kind: 'system', id: 'command-line', mandateId: null } },
    () => events,
    async (tx) => {
      const db = tx.withTables<PeopleTables>();
      const undelivered = await undeliveredLinks(tx, email, at);
      for (const { messageId } of undelivered)
        events.push({ event: 'message_link.printed', subject: `people/message/${messageId}` });
      const person = await db
        .selectFrom('people.person')
        .select('id')
        .where('email', '=', email)
        .executeTakeFirst();
      if (!person) return ok({ link: null, undelivered });
      const link = newLink(signInLinkKind, at, { hours: longLinkHours });
      await storeLinks(tx, [
        {
          link,
          person_id: person.id,
          return_path: addressIn(lang, '/mon-espace'),
          printed: true,
          created_at: at,
        },
      ]);
      events.push({ event: 'sign_in_link.printed', subject: `people/person/${person.id}` });
      return ok({ link: `${publicUrl}/connexion/${link.secret}`, undelivered });
    },
  );
  assert(done.ok, 'issuing links cannot be refused');
  return done.value;
}

/** An address that ends in a secret. Sign-in links are left out: the new one replaces them. */
const personalLink = /https?:\/\/\S+(?<!\/connexion)\/[\w-]{43}(?!\S)/g;

async function undeliveredLinks(tx: Tx, email: string, at: Date): Promise<UndeliveredLink[]> {
  const messages = await tx
    .withTables<PeopleTables>()
    .selectFrom('people.outbox_message')
    .select(['id', 'subject', 'body'])
    .where((where) => where(where.fn('lower', ['recipient']), '=', email))
    .where('state', '<>', 'sent')
    .where((where) => where('useful_until', 'is', null).or('useful_until', '>', at))
    .orderBy('created_at', 'desc')
    .execute();
  return messages.flatMap(({ id, subject, body }) =>
    [...new Set(body.match(personalLink))].map((link) => ({ messageId: id, subject, link })),
  );
}

/**
 * Closes every demo session, link and API token for good. Answers the addresses of real accounts that still hold a mandate given by a
 * demo account: only the operator knows whether they should.
 */
export async function endDemo(ctx: Ctx): Promise<string[]> {
  const at = ctx.now();
  await record<number, never>(
    ctx,
    (closed) => (closed === 0 ? [] : { event: 'demo.ended', subject: 'people/demo', data: { closed } }),
    async (tx) => {
      const db = tx.withTables<PeopleTables>();
      const sessions = await db
        .deleteFrom('people.session')
        .where('demo', '=', true)
        .returning('person_id')
        .execute();
      const links = await revokeLinksWhere(tx, signInLinkKind, sql`demo`, at);
      const tokens = await sql`delete from people.api_token where demo returning id`.execute(tx);
      return ok(sessions.length + links + tokens.rows.length);
    },
  );
  const left = (await realMandates(ctx)).filter(
    (one) => one.grantedByDemo && (one.endsOn === null || one.endsOn > civilDay(at)),
  );
  return [...new Set(left.map((one) => one.email))];
}
