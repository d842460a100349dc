// The mail that asks for a letter or reminds of it, for one request or many.

import { sql } from 'kysely';
import { addressIn, inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { withGreeting } from '#kit/base/mail-text.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { found } from '#kit/http/stop.ts';
import {
  aboutLink,
  addBulkMessages,
  addMessage,
  dropMessages,
  type Message,
  newLink,
  storeLinks,
} from '#people/writes.ts';
import { candidatureById } from '../../candidatures/queries.ts';
import { deadlineText, deadlineWords } from '../deadline/messages.ts';
import { letterDeadline } from '../deadline/queries.ts';
import { requestLifetime } from '../deadline/rules.ts';
import { askedText, lineWords } from '../line.messages.ts';
import { lineRequests } from '../line.queries.ts';
import { letterLinkKind } from '../link-kind.rules.ts';
import { letterTopic } from '../mail-topic.queries.ts';
import { letterWords } from '../messages.ts';
import { withOrganisation } from '../model/rules.ts';

export interface MailedRequest {
  readonly invitationId: string;
  readonly structureName: string;
  readonly email: string;
  readonly lang: Lang;
  /** Its recipient has had the request before. */
  readonly isReminder?: boolean;
}

export interface Mailing {
  /** The team's own words. */
  readonly message?: string;
  readonly signature?: Said;
  readonly publicUrl: string;
}

interface RequestMail {
  readonly invitationId: string;
  readonly link: ReturnType<typeof newLink<typeof letterLinkKind>>;
  readonly message: Message;
  readonly day: string | null;
}

async function mailWriter(
  tx: Tx,
  candidatureId: string,
  mailing: Mailing,
  at: Date,
): Promise<(request: MailedRequest) => RequestMail> {
  const reader = { db: readOnly(tx), now: (): Date => at };
  const { title, carrier } = found(await candidatureById(reader, candidatureId));
  const deadline = await letterDeadline(reader, candidatureId);
  const requests = await lineRequests(reader, candidatureId);
  return ({ invitationId, structureName: structure, email, lang, isReminder }) => {
    const w = inLang(letterWords, lang);
    const link = newLink(letterLinkKind, at, requestLifetime(deadline));
    const address = mailing.publicUrl + addressIn(lang, `/lettres/${link.secret}`);
    const [greeting, own] = splitGreeting(withOrganisation(mailing.message ?? '', structure));
    const request = w.mailBody({ carrier, candidature: title[lang], structure, link: address }).trimEnd();
    const line = requests.get(invitationId)?.line;
    const asked = line && `${askedText(line, lang)} ${lineWords.confirm[lang]}`;
    const by = deadline && deadline.daysLeft >= 0 ? deadlineWords.inSubject[lang](deadline.text[lang]) : '';
    const message = {
      recipient: email,
      lang,
      subject: (isReminder ? w.mailReminderSubject : w.mailSubject)(title[lang]) + by,
      body: [greeting, deadlineText(deadline, lang), own, request, asked, mailing.signature?.[lang]]
        .filter(Boolean)
        .join('\n\n'),
      about: [aboutLink(link), mailAbout(letterTopic, invitationId)],
      usefulUntil: link.expiresAt,
      // As for a mailing, so that an address which the mail server does not know is not reminded.
      keepsText: true,
    };
    return { invitationId, link, message, day: deadline?.day ?? null };
  };
}

/** The team's own greeting stays above the deadline. */
function splitGreeting(message: string): [greeting: string, rest: string] {
  if (withGreeting(message, 'fr') !== message) return ['', message];
  const [first = '', ...others] = message.split('\n');
  return [first.trim(), others.join('\n').trim()];
}

/** The new mails replace those of the same requests that failed, which the team then no longer has to look at. */
async function recordSending(tx: Tx, mails: readonly RequestMail[], at: Date): Promise<void> {
  const ids = mails.map((one) => one.invitationId);
  await storeLinks(
    tx,
    mails.map(({ link, invitationId }) => ({ link, invitation_id: invitationId, at })),
  );
  await sql`update label.letter_invitation set announced_day = ${mails[0]?.day ?? null} where id = any(${ids}::uuid[])`.execute(
    tx,
  );
  const failed = sql`state = 'given_up' and last_error is not null
    and exists (select from jsonb_array_elements(about) as one where one ->> 'id' = any(${ids}::text[]))`;
  await dropMessages(tx, failed, 'outdated');
}

/** Answers the secret of its new link. Earlier links still open until their own end. */
export async function mailRequest(
  tx: Tx,
  candidatureId: string,
  request: MailedRequest,
  mailing: Mailing & Pick<Message, 'from'>,
  at: Date,
): Promise<string> {
  const mail = (await mailWriter(tx, candidatureId, mailing, at))(request);
  const { link, message } = mail;
  await recordSending(tx, [mail], at);
  // Somebody who asks for a new link gets it, whatever they had answered.
  await addMessage(
    tx,
    mailing.from ? { ...message, from: mailing.from, about: aboutLink(link) } : message,
    at,
  );
  return link.secret;
}

/** Answers the ids of those that were mailed: an address that gets no mailings is left out. */
export async function mailRequests(
  tx: Tx,
  candidatureId: string,
  requests: readonly MailedRequest[],
  mailing: Mailing,
  at: Date,
): Promise<string[]> {
  const mailingId = newId(at);
  const mails = requests
    .map(await mailWriter(tx, candidatureId, mailing, at))
    .map((one) => ({ ...one, message: { ...one.message, mailingId } }));
  const queued = await addBulkMessages(
    tx,
    mails.map((one) => one.message),
    { publicUrl: mailing.publicUrl, lang: 'fr', at },
  );
  const sent = mails.filter((one) => queued.has(one.message));
  await recordSending(tx, sent, at);
  return sent.map((one) => one.invitationId);
}
