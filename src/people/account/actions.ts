import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { declaredLinks } from '#kit/context/declared-tables.ts';
import type { Tx } from '#kit/db/database.ts';
import { signedIn } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { hourBefore, linksPerHourMax, longLinkHours } from '../core/session.rules.ts';
import type { PeopleTables } from '../core/tables.ts';
import { hasUnconfirmedAddress } from '../core/unconfirmed.queries.ts';
import { emailChangeLinkKind, signInLinkKind } from '../links/kinds.rules.ts';
import { newLink } from '../links/rules.ts';
import { revokeLinksOf, storeLinks } from '../links/writes.ts';
import { changeAddresses } from '../mail-status/address-change.writes.ts';
import { copiedLinkWords } from '../mandates/copied-link.messages.ts';
import { addMessage } from '../writes.ts';
import { renamePerson } from './former-names.writes.ts';
import { accountWords } from './messages.ts';
import { findEmailChangeLink } from './queries.ts';

interface AccountChange {
  readonly personId: string;
  readonly name: string;
  readonly email: string;
  readonly once: string;
  readonly lang: Lang;
  /** Null follows the last sign-in. Absent, it stays as it is. */
  readonly mailLang?: Lang | null | undefined;
  /** Whether the confirmation may appear in the visible outbox. */
  readonly demo: boolean;
  readonly linkHref: (token: string) => string;
}

type ChangeRefusal = 'TOO_MANY_REQUESTS' | Repeated;

/**
 * Changes the name at once, and writes a confirmation link to a new address. Whether another account has that address is
 * told only to whoever opens the link. Answers the journal's events.
 */
export function changeAccount(ctx: Ctx, change: AccountChange): Promise<Result<string[], ChangeRefusal>> {
  const { personId, name, email } = change;
  const at = ctx.now();
  return runAction<string[], ChangeRefusal>(ctx, {
    allowed: signedIn(),
    once: change.once,
    events: (events) => events.map((event) => ({ event, subject: `people/person/${personId}` })),
    work: async (tx) => {
      const db = tx.withTables<PeopleTables>();
      const before = await lockPerson(tx, personId);
      await renamePerson(tx, personId, name, ctx.now());
      const events = name === before.name ? [] : ['person.renamed'];
      if (change.mailLang !== undefined) {
        const { numUpdatedRows } = await db
          .updateTable('people.person')
          .set({ mail_lang: change.mailLang })
          .where('id', '=', personId)
          .where('mail_lang', 'is distinct from', change.mailLang)
          .executeTakeFirst();
        if (numUpdatedRows > 0n) events.push('mail_language.chosen');
      }
      if (email === before.email) return ok(events);
      if (await hasUnconfirmedAddress({ db: tx }, personId))
        throw new Stop('FORBIDDEN', copiedLinkWords.unconfirmed);
      const recent = await db
        .selectFrom('people.email_change')
        .select('created_at')
        .where('person_id', '=', personId)
        .where('created_at', '>', hourBefore(at))
        .execute();
      if (recent.length >= linksPerHourMax) return refuse('TOO_MANY_REQUESTS');
      await closeRequests(tx, personId, at);
      await addRequest(tx, change, at);
      return ok([...events, 'email_change.requested']);
    },
  });
}

interface Confirmation {
  readonly personId: string;
  readonly token: string;
  readonly sessionToken: string;
  readonly lang: Lang;
}

type ConfirmRefusal = 'LINK_CLOSED' | 'EMAIL_TAKEN';

/** Moves the account to its new address, and closes the sign-in links and other sessions obtained through the old one. */
export function confirmEmail(ctx: Ctx, given: Confirmation): Promise<Result<null, ConfirmRefusal>> {
  const { personId } = given;
  const at = ctx.now();
  return runAction<null, ConfirmRefusal>(ctx, {
    allowed: signedIn(),
    once: null,
    events: { event: 'email_change.confirmed', subject: `people/person/${personId}` },
    work: async (tx) => {
      const db = tx.withTables<PeopleTables>();
      const before = await lockPerson(tx, personId);
      const link = await findEmailChangeLink({ db: tx, now: () => at }, personId, given.token);
      if (link?.state !== 'open') return refuse('LINK_CLOSED');
      await closeRequests(tx, personId, at);
      const { email } = link.row;
      // The account's contacts follow it, so a survey link would show the new address.
      await revokeLinksOf(
        tx,
        { email: before.email },
        at,
        declaredLinks(ctx.data).filter((kind) => kind.endsWithAddress),
      );
      await db.updateTable('people.person').set({ email }).where('id', '=', personId).execute();
      await revokeLinksOf(tx, { personId }, at, [signInLinkKind]);
      await db
        .deleteFrom('people.session')
        .where('person_id', '=', personId)
        .where('token_hash', '<>', sha256(given.sessionToken))
        .execute();
      if (before.email === null) return ok(null);
      const names = before.name && !before.name.includes('@') ? [before.name] : [];
      const change = {
        from: before.email,
        to: email,
        names,
        territoryId: null,
        follows: 'everything',
      } as const;
      await changeAddresses(tx, [change], { at, data: ctx.data });
      await leaveAddress(tx, { from: before.email, to: email, lang: given.lang }, at);
      return ok(null);
    },
    constraints: { person_email_key: 'EMAIL_TAKEN' },
  });
}

function lockPerson(tx: Tx, id: string): Promise<{ name: string | null; email: string | null }> {
  return tx
    .withTables<PeopleTables>()
    .selectFrom('people.person')
    .select(['name', 'email'])
    .where('id', '=', id)
    .forUpdate()
    .executeTakeFirstOrThrow();
}

async function addRequest(tx: Tx, change: AccountChange, at: Date): Promise<void> {
  const w = inLang(accountWords, change.lang);
  const link = newLink(emailChangeLinkKind, at);
  const message = {
    recipient: change.email,
    from: 'site' as const,
    subject: w.confirm,
    body: w.confirmBody(change.linkHref(link.secret), longLinkHours),
    usefulUntil: link.expiresAt,
    confidential: !change.demo,
  };
  const messageId = await addMessage(tx, message, at);
  await storeLinks(tx, [
    { link, person_id: change.personId, email: change.email, message_id: messageId, created_at: at },
  ]);
}

/** Ends this person's open requests and their undelivered messages. */
async function closeRequests(tx: Tx, personId: string, at: Date): Promise<void> {
  await sql`update people.outbox_message set useful_until = ${at} where id in (
    select message_id from people.email_change where person_id = ${personId} and expires_at > ${at})`.execute(
    tx,
  );
  await revokeLinksOf(tx, { personId }, at, [emailChangeLinkKind]);
}

/** Undelivered messages follow the account, so that the old address's next holder gets none; that address is warned. */
async function leaveAddress(
  tx: Tx,
  { from, to, lang }: { from: string; to: string; lang: Lang },
  at: Date,
): Promise<void> {
  const w = inLang(accountWords, lang);
  const messages = tx
    .withTables<PeopleTables>()
    .updateTable('people.outbox_message')
    .where('recipient', '=', from);
  await messages.set({ confidential: true }).execute();
  // The new address may have its own message in the same mailing.
  await messages.set({ recipient: to, text_rank: null }).where('state', '<>', 'sent').execute();
  await addMessage(
    tx,
    { recipient: from, from: 'site', subject: w.changedSubject, body: w.changedBody(to), confidential: true },
    at,
  );
}
