import { sql } from 'kysely';
import { authorOf } from '#journal/record.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { type MailText, type TranslatedMail, withGreeting } from '#kit/base/mail-text.ts';
import { present } from '#kit/base/result.ts';
import type { MailAbout } from '#kit/context/mail-topic.ts';
import type { Role } from '#kit/context/viewer.ts';
import { prepared } from '#kit/db/connection.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import { type MailFormat, plainMail } from '#kit/formats/mail-markdown.ts';
import { unsubscribeLinkKind } from './links/kinds.rules.ts';
import { newLink } from './links/rules.ts';
import { storeLinks } from './links/writes.ts';
import { hashedAddress } from './mail-status/rules.ts';
import { refusedAddresses } from './mail-status/writes.ts';
import type { MailAttachment } from './outbox/attachment.rules.ts';
import { type BulkOrigin, withUnsubscribeUrl } from './outbox/bulk.rules.ts';
import { keptText } from './outbox/kept-text.rules.ts';
import { priorities, priorityOf, singlesMax } from './outbox/mailings/priority.rules.ts';
import { withoutSeparators } from './outbox/mailings/shared-text.rules.ts';
import type { OutboxTables } from './outbox/tables.ts';
import { type Announcement, aboutAnnouncement, correctionMail } from './waiting-mail/announcements.rules.ts';
import { lockAnnouncements, withdrawAnnouncements } from './waiting-mail/announcements.writes.ts';

export { answerAddressQuestion, passAddressChanges, recordSamePerson } from './addresses/changes.writes.ts';
export { recordAddresses, type WrittenPerson } from './addresses/writes.ts';
export { removeOwnSite, setOwnSite } from './core/own-sites.writes.ts';
export { aboutLink, newLink } from './links/rules.ts';
export { type Revocation, revokeLinksOf, revokeLinksWhere, storeLinks, useLink } from './links/writes.ts';
export { type AddressChange, changeAddresses } from './mail-status/address-change.writes.ts';
export {
  liftRefusals,
  removeMailRefusals,
  storeImportedRefusals,
  storeMailRefusals,
  undoImportedRefusals,
  undoRefusalsOfList,
  unsubscribeAddress,
} from './mail-status/writes.ts';
export { type CompanyGrant, endRolesIn, grantCompanyRoles } from './mandates/company.writes.ts';
export { postponeHolders, replaceHolders } from './mandates/holders.writes.ts';
export { changeOrganisationKind } from './mandates/kind.writes.ts';
export {
  endMandates,
  enterOrganisation,
  enterPerson,
  enterSecondaryTerritory,
  entrustMandate,
  openMandate,
  renameOrganisation,
} from './mandates/writes.ts';
export type { MailAttachment } from './outbox/attachment.rules.ts';
export { countMailboxRequest, eraseMessages } from './outbox/writes.ts';
export { correctPerson } from './privacy/correction.writes.ts';
export { noteErasedKeys } from './privacy/erased-keys.writes.ts';
export { openSession } from './sign-in/writes.ts';
export { announcing, withdrawAnnouncements } from './waiting-mail/announcements.writes.ts';
export { dropMessages } from './waiting-mail/writes.ts';

/** Who answers for an organisation, or for the programme when there is none. */
interface Office {
  readonly role: Role;
  readonly organisationId?: string | undefined;
}

/**
 * A message to send. It gets a greeting if it has none, and a `Reply-To` unless it is from `site`.
 * `usefulUntil`: after it, better nothing than a message too late.
 */
export interface Message extends TranslatedMail {
  readonly recipient: string;
  /** The language of `body`; French by default. */
  readonly lang?: Lang;
  /**
   * By default the person who signs the transaction, else the administrator. Name an office when anybody can cause the message,
   * or a job does. `site` is for sign-in links and security notices, which nobody should answer.
   */
  readonly from?: 'site' | Office | { readonly mandateId: string };
  /** `{site}` in the subject stands for the site's name, as it does in every message from `site`. */
  readonly namesSite?: boolean;
  /** The address for replies, when it is not the sender's. */
  readonly replyTo?: string;
  readonly usefulUntil?: Date;
  /** It is dropped if this no longer holds when it leaves. Of several, each topic must hold for one of its records. */
  readonly about?: MailAbout | readonly MailAbout[] | undefined;
  /** The keys of what it announces, for `retractMessages` and `amendMessages`. They hold nothing personal. */
  readonly announces?: readonly string[] | undefined;
  /** Of a text that a person wrote. A formatted one ends with a signature. */
  readonly format?: MailFormat | undefined;
  /** The same for all the messages of one mailing, which their author can stop together. */
  readonly mailingId?: string;
  /** In a stored mailing, an address gets each rank once: 0, then 1 for another text. */
  readonly textRank?: number;
  /** In a stored mailing: takes out of a text the passages that the mailing holds. */
  readonly shorten?: (text: string) => string;
  /** The kinds of record through which a mailing found the recipient. It leaves only while one of them is left. */
  readonly listedAs?: readonly string[] | undefined;
  /** Kept out of the demo's visible outbox, whoever the recipient is. */
  readonly confidential?: boolean;
  /** Its text stays readable in the organisation's history, without its personal links. That of bulk mail always does. */
  readonly keepsText?: boolean;
  /** The company as one of whose people the recipient gets it. It does not leave once they are no longer one. */
  readonly companyId?: string;
  readonly attachment?: MailAttachment | undefined;
}

/** Puts a message in the outbox, inside the act that causes it: no act without its message, and the reverse. Answers its id. */
export async function addMessage(tx: Tx, message: Message, at: Date): Promise<string> {
  return present((await addMessages(tx, [{ ...message, at }]))[0], 'a message has an id');
}

/** Several in one statement, each with its moment. */
export async function addMessages(
  tx: Tx,
  messages: readonly (Message & { readonly at: Date; readonly bulk?: boolean })[],
): Promise<string[]> {
  if (messages.length === 0) return [];
  const isToMany = await writesToMany(tx, messages.length);
  const rows = messages.map(
    ({ from = defaultSender(tx), lang = 'fr', shorten = withoutSeparators, announces = [], ...one }) => {
      const body = withGreeting(one.body, lang);
      return {
        ...one,
        ...(from !== 'site' && from),
        id: newId(one.at),
        about: [one.about ?? [], announces.map((key) => aboutAnnouncement(key))].flat(),
        namesSite: one.namesSite ?? from === 'site',
        priority: priorityOf(one, isToMany || (from !== 'site' && !isCausedByPerson(tx))),
        body: shorten(body),
        ...((one.keepsText || one.bulk) && keptTexts({ ...one, body }, shorten)),
      };
    },
  );
  if (!isToMany) singles.get(tx.getExecutor())?.push(...rows.map((one) => one.id));
  await sql`
    ${prepared} insert into people.outbox_message (id, recipient, subject, body, state, created_at, next_attempt_at, useful_until,
      attempts, confidential, bulk, mandate_id, office_role, organisation_id, reply_to, attachment, kept_text, company_id,
      about, format, mailing_id, text_rank, priority, listed_as, exempt_from_hold)
    select given.id, recipient,
      case when "namesSite" then replace(coalesce(own ->> 'subject', subject), '{site}', people.site_name())
        else coalesce(own ->> 'subject', subject) end,
      coalesce(own ->> 'body', body), 'waiting', at, at, "usefulUntil",
      0, confidential is true, bulk is true, "mandateId", role, "organisationId", "replyTo", attachment,
      coalesce(own ->> 'kept', kept), "companyId", nullif(about, '[]'), format, "mailingId", "textRank", priority, "listedAs",
      (select held_since from totem.site_state where ${isCausedByPerson(tx)})
    from jsonb_to_recordset(${rowsAsJson(rows)}::jsonb)
      as given (id uuid, recipient text, subject text, body text, versions jsonb, at timestamptz, "usefulUntil" timestamptz,
        confidential boolean, bulk boolean, "mandateId" uuid, role text, "organisationId" uuid, "replyTo" text, attachment jsonb,
        "namesSite" boolean, kept text, "companyId" uuid, about jsonb, format text, "mailingId" uuid, "textRank" integer,
        priority smallint, "listedAs" text[])
    left join lateral (select versions -> coalesce(mail_lang, sign_in_lang) as own
      from people.person where versions is not null and email = lower(recipient)) as reader on true`.execute(
    tx,
  );
  return rows.map((one) => one.id);
}

/** What these keys name is undone. Its mail no longer leaves, and whoever has it gets a correction that `says` so. Answers the corrections' ids. */
export async function retractMessages(
  tx: Tx,
  keys: readonly string[],
  says: Said,
  at: Date,
): Promise<string[]> {
  return addCorrections(tx, await withdrawAnnouncements(tx, keys), says, at);
}

/** What these keys name stands, with another detail, such as its date. Whoever has its mail, or will get it, gets a correction. */
export async function amendMessages(tx: Tx, keys: readonly string[], says: Said, at: Date): Promise<void> {
  await addCorrections(tx, await lockAnnouncements(tx, keys), says, at);
}

/** One for the last message that each recipient has on each key, from the same sender. */
function addCorrections(tx: Tx, all: readonly Announcement[], says: Said, at: Date): Promise<string[]> {
  const told = all.filter((one) => one.hasLeft || !one.hasFailed);
  const last = new Map(told.map((one) => [`${one.recipient.toLowerCase()} ${one.key}`, one]));
  const messages = [...Map.groupBy(last.values(), (one) => one.id).values()].map((rows) => {
    const first = present(rows[0], 'a group has a row');
    const { recipient, confidential, keepsText, companyId, mandateId, role } = first;
    const office = role && { role, organisationId: first.organisationId ?? undefined };
    return {
      ...correctionMail(first, says),
      recipient,
      confidential,
      keepsText,
      ...(companyId && { companyId }),
      from: mandateId ? { mandateId } : (office ?? ('site' as const)),
      about: rows.map(({ key }) => aboutAnnouncement(key, 'retracted')),
      at,
    };
  });
  return addMessages(tx, messages);
}

/** By transaction, the ids of its messages while they are few, then null. */
const singles = new WeakMap<object, string[] | null>();

/** Whether the transaction, with `count` more messages, writes to many. Its earlier ones then become notices too. */
async function writesToMany(tx: Tx, count: number): Promise<boolean> {
  const key = tx.getExecutor();
  const earlier = singles.has(key) ? singles.get(key) : [];
  if (!earlier) return true;
  const isToMany = earlier.length + count > singlesMax;
  singles.set(key, isToMany ? null : earlier);
  if (isToMany && earlier.length > 0)
    await sql`update people.outbox_message set priority = ${priorities.notice}
      where id = any(${earlier}::uuid[]) and priority = ${priorities.single}`.execute(tx);
  return isToMany;
}

/** Of whoever signs the transaction: where replies go, for a message from `site` that they cause. */
export async function authorAddress(tx: Tx): Promise<string | null> {
  const { rows } = await sql<{ email: string | null }>`select p.email from people.mandate as m
    join people.person as p on p.id = m.person_id where m.id = ${authorOf(tx)?.mandateId ?? null}::uuid`.execute(
    tx,
  );
  return rows[0]?.email ?? null;
}

/** The text to keep, beside the body of each version. */
function keptTexts(
  { body, versions, format, bulk = false }: Message & { readonly bulk?: boolean },
  shorten: (text: string) => string,
): object {
  const withKept = (version: MailText): object => ({ ...version, kept: keptText(version.body, bulk) });
  return {
    kept: shorten(keptText(plainMail(body, format), bulk)),
    ...(versions && { versions: { fr: withKept(versions.fr), en: withKept(versions.en) } }),
  };
}

/** A visitor's form and the host's commands are signed by the system, like the recurring tasks. */
function isCausedByPerson(tx: Tx): boolean {
  const author = authorOf(tx);
  return author?.kind !== 'system' || ['visitor', 'command-line'].includes(author.id);
}

function defaultSender(tx: Tx): NonNullable<Message['from']> {
  const mandateId = authorOf(tx)?.mandateId;
  return mandateId ? { mandateId } : { role: 'administrator' };
}

/**
 * Queues mail that its recipients did not ask for, each with its own link to unsubscribe. Answers the id of each message;
 * one whose recipient gets no mailings is not queued, and is absent. That does not apply to a subscription, which they did ask for.
 */
export async function addBulkMessages<Bulk extends Omit<Message, 'versions'>>(
  tx: Tx,
  messages: readonly Bulk[],
  origin: BulkOrigin,
): Promise<Map<Bulk, string>> {
  const all = messages.map((message) => ({
    message,
    hashes: hashedAddress(message.recipient),
    link: newLink(unsubscribeLinkKind, origin.at),
  }));
  const from = messages[0]?.from ?? defaultSender(tx);
  const refusing = await refusedAddresses(
    tx,
    from === 'site' ? {} : from,
    all.map((one) => one.hashes),
  );
  const sent = all.filter(
    (one) => origin.subscriptionPath !== undefined || !refusing.has(one.hashes.addressHash),
  );
  const ids = await addMessages(
    tx,
    sent.map(({ message, link }) => ({
      ...message,
      lang: message.lang ?? origin.lang,
      body: withUnsubscribeUrl(message.body, link.secret, { ...origin, lang: message.lang ?? origin.lang }),
      at: origin.at,
      bulk: true,
    })),
  );
  await storeLinks(
    tx,
    sent.map(({ link, hashes }, index) => ({
      link,
      mailbox_hash: hashes.mailboxHash,
      message_id: ids[index],
    })),
  );
  return new Map(sent.map(({ message }, index) => [message, present(ids[index], 'a message has an id')]));
}

/**
 * Takes the address and the words off these messages, once they left or were given up: who asked for them is forgotten. Answers
 * those that are over.
 */
export async function forgetRecipients(tx: Tx, messageIds: readonly string[]): Promise<string[]> {
  if (messageIds.length === 0) return [];
  const over = await tx
    .withTables<OutboxTables>()
    .updateTable('people.outbox_message')
    .set({ recipient: '', body: '', kept_text: null, last_error: null })
    .where('id', 'in', messageIds)
    .where('state', 'in', ['sent', 'given_up'])
    .returning('id')
    .execute();
  return over.map((row) => row.id);
}
