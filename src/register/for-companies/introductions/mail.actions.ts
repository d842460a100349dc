// Queues the mail of introductions, each with its own personal link.

import { type RawBuilder, sql } from 'kysely';
import { firstEmailIn } from '#kit/base/email.ts';
import { addressIn } from '#kit/base/i18n.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import { scopedPath } from '#kit/context/scope.ts';
import type { TradeShow } from '#kit/context/trade-show.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { addressesOfHolders, isDemoAddress, savedLetterhead } from '#people/public.ts';
import {
  addMessages,
  eraseMessages,
  type Message,
  newLink,
  retractMessages,
  storeLinks,
} from '#people/writes.ts';
import { introductionLinkKind } from '#register/actors/core/link-kinds.rules.ts';
import {
  mailWords,
  requestMail,
  type WriteMail,
  waitingElsewhereMail,
  waitingMail,
  withShow,
} from './mail.messages.ts';
import type { Recipient } from './queries.ts';
import {
  introductionKeys,
  type MailSite,
  queuePath,
  requestPath,
  type Side,
  type WithSender,
} from './rules.ts';
import { readShows } from './shows.queries.ts';
import { unansweredTopic } from './unanswered.queries.ts';

export interface LinkMail extends Pick<Message, 'replyTo' | 'usefulUntil' | 'about' | 'announces'> {
  readonly row: WithSender;
  /** Each company that it is about, if there are others than that of `row`. */
  readonly rows?: readonly WithSender[];
  readonly side: Side;
  readonly recipient: string;
  readonly write: WriteMail;
}

export function toVisitor(row: WithSender, write: WriteMail, rows: readonly WithSender[] = [row]): LinkMail {
  return { row, rows, side: 'visitor', recipient: row.sender.email, write };
}

/** Asks a company to accept or decline. */
export function requestMails(row: WithSender, addressees: readonly Recipient[]): LinkMail[] {
  const about = mailAbout(unansweredTopic, row.id);
  return addressees.map(({ email }) => ({
    row,
    side: 'company',
    recipient: email,
    write: requestMail(row),
    about,
    announces: introductionKeys([row.id], 'company'),
  }));
}

/** A visitor is written to in the language of their form; a contact in that of their account, or else in both. */
export async function sendMails(tx: Tx, ctx: Ctx, site: MailSite, mails: readonly LinkMail[]): Promise<void> {
  if (site.mail === 'none') return;
  const at = ctx.now();
  const showOf = await readShows(
    { ...ctx, db: readOnly(tx) },
    mails.map((mail) => mail.row),
  );
  const linked = mails.map((mail) => ({ ...mail, link: newLink(introductionLinkKind, at) }));
  const ids = await addMessages(
    tx,
    linked.map(({ row, rows = [row], side, write, link, ...envelope }) => {
      const { territory, sender, contactEmail } = row;
      const path = scopedPath('territory', territory, `${requestPath}/${link.secret}`);
      const text = translatedMail(
        (lang) => {
          const written = write(lang, site.publicUrl + addressIn(lang, path));
          const { subject, body } = withShow(written, showOf(row), rows, lang);
          return { subject, body: `${body}\n\n-- \n${territory.name}` };
        },
        side === 'visitor' ? sender.lang : undefined,
      );
      const addresses = [envelope.recipient, sender.email, contactEmail ?? sender.email];
      return {
        ...envelope,
        ...text,
        from: { role: 'territory_lead', organisationId: territory.id } as const,
        confidential: !addresses.every(isDemoAddress),
        at,
      };
    }),
  );
  await storeLinks(
    tx,
    linked.map(({ link, row, side, recipient }, rank) => ({
      link,
      introduction_id: row.id,
      side,
      email: recipient,
      message_id: ids[rank],
    })),
  );
}

/** Tells each member of the team that these parts of one request wait for it. */
export async function alertTeam(
  tx: Tx,
  { now }: Ctx,
  site: MailSite,
  { show, rows }: { readonly show: TradeShow; readonly rows: readonly WithSender[] },
): Promise<void> {
  const territory = rows[0]?.territory;
  if (!territory || site.mail === 'none') return;
  const path = scopedPath('territory', territory, queuePath);
  const text = translatedMail((lang) =>
    withShow(waitingMail(rows, lang, site.publicUrl + addressIn(lang, path)), show, rows, lang),
  );
  const team = await addressesOfHolders(
    { db: readOnly(tx), now },
    [territory.id],
    ['territory_lead', 'territory_editor'],
  );
  const from = { role: 'territory_lead', organisationId: territory.id } as const;
  const addresses = new Set(team.map((one) => one.email));
  await addMessages(
    tx,
    [...addresses].map((recipient) => ({ ...text, recipient, from, at: now() })),
  );
}

/** Tells the mission's team that these parts of one request wait for another territory's team, to which it can reply. */
export async function alertMissionTeam(
  tx: Tx,
  { now }: Ctx,
  site: MailSite,
  { show, rows: waiting }: { readonly show: TradeShow; readonly rows: readonly WithSender[] },
): Promise<void> {
  const rows = waiting.filter((row) => show.stands.has(row.slug));
  const territory = rows[0]?.territory;
  if (!territory || !show.teamId || show.teamId === territory.id || site.mail === 'none') return;
  const text = translatedMail((lang) => {
    const url = site.publicUrl + addressIn(lang, show.path);
    return withShow(waitingElsewhereMail(rows, territory.name, lang, url), show, rows, lang);
  });
  const reader = { db: readOnly(tx), now };
  const team = await addressesOfHolders(
    reader,
    [show.teamId],
    ['territory_lead', 'territory_editor', 'beneficiary'],
  );
  const [lead] = await addressesOfHolders(reader, [territory.id], ['territory_lead']);
  const replyTo = firstEmailIn((await savedLetterhead(reader, territory.id)).contact) ?? lead?.email;
  // From the site: the territory may not read another organisation's addresses among its own messages.
  const sender = { from: 'site', ...(replyTo && { replyTo }) } as const;
  await addMessages(
    tx,
    [...new Set(team.map((one) => one.email))].map((recipient) => ({
      ...text,
      ...sender,
      recipient,
      at: now(),
    })),
  );
}

/** Erases the mail that holds the links which meet this condition. What has not left never will. */
export async function eraseMails(tx: Tx, links: RawBuilder<unknown>, at: Date): Promise<void> {
  await eraseMessages(tx, sql`id in (select message_id from register.introduction_link where ${links})`, at);
}

/** Tells the companies that got these requests that they are withdrawn, then erases the mail that quotes them. */
export async function retractRequests(tx: Tx, ids: readonly string[], at: Date): Promise<void> {
  await retractMessages(tx, introductionKeys(ids, 'company'), mailWords.withdrawn, at);
  await eraseMails(tx, sql`side = 'company' and introduction_id = any(${ids}::uuid[])`, at);
}
