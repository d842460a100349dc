import { type RawBuilder, sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Role } from '#kit/context/viewer.ts';
import { plainMail } from '#kit/formats/mail-markdown.ts';
import { demoAccount } from '../core/demo.queries.ts';
import type { MailAttachment } from './attachment.rules.ts';
import { type Failure, interruptedBefore } from './delivery.rules.ts';
import type { OutboxTables } from './tables.ts';

/** SQL: a message's text with its mailing's shared passages. Empty once it or one of them is erased. */
export const wholeBody: RawBuilder<string> = sql`coalesce(people.whole_text(body, mailing_id), '')`;

export interface OutboxMessage {
  readonly id: string;
  readonly recipient: string;
  readonly subject: string;
  readonly body: string;
  readonly attachment: MailAttachment | null;
  readonly createdAt: Date;
}

/** The newest messages of the local outbox, without those of real accounts. Only for a demonstration: they hold links that open sessions. */
export async function listMessages(ctx: Pick<Ctx, 'db'>, limit: number): Promise<OutboxMessage[]> {
  const rows = await ctx.db
    .withTables<OutboxTables>()
    .selectFrom('people.outbox_message')
    .select(['id', 'recipient', 'subject', 'format', 'attachment', 'created_at as createdAt'])
    .select(wholeBody.as('body'))
    .where('confidential', '=', false)
    .where('attempts', '=', 0)
    .where('failure', 'is', null)
    .where('erased_at', 'is', null)
    .where(sql<boolean>`not exists (
      select from people.person as person where person.email = lower(recipient) and not ${demoAccount('person')})`)
    .orderBy('created_at', 'desc')
    .orderBy('id', 'desc')
    .limit(limit)
    .execute();
  return rows.map(({ format, ...one }) => ({ ...one, body: plainMail(one.body, format) }));
}

/** What the mailer knows of a message: `sent` means that the mail server took it, not that somebody read it. */
export interface MessageState {
  readonly state: 'waiting' | 'sending' | 'sent' | 'given_up';
  readonly sentAt: Date | null;
  readonly attempts: number;
  /** Its last attempt failed or was interrupted, whether or not another will follow. */
  readonly failed: boolean;
  readonly failure: Failure | null;
}

/** Where these messages stand, by id; an unknown id is absent. */
export async function messageStates(
  ctx: Pick<Ctx, 'db' | 'now'>,
  ids: readonly string[],
): Promise<ReadonlyMap<string, MessageState>> {
  const real = [...new Set(ids)].filter(isId);
  if (real.length === 0) return new Map();
  const rows = await ctx.db
    .withTables<OutboxTables>()
    .selectFrom('people.outbox_message')
    .select(['id', 'state', 'sent_at as sentAt', 'attempts', 'failure'])
    .select(
      sql<boolean>`state <> 'sent' and (state = 'given_up' or last_error is not null
        or state = 'sending' and next_attempt_at < ${interruptedBefore(ctx.now())})`.as('failed'),
    )
    .where('id', 'in', real)
    .execute();
  return new Map(rows.map(({ id, ...state }) => [id, state]));
}

/** The language of each of these addresses whose account has one. */
export async function languagesOf(
  ctx: Pick<Ctx, 'db'>,
  addresses: readonly string[],
): Promise<Map<string, Lang>> {
  const { rows } = await sql<{ email: string; lang: Lang }>`
    select email, coalesce(mail_lang, sign_in_lang) as lang from people.person
    where email = any(${addresses}::text[]) and coalesce(mail_lang, sign_in_lang) is not null`.execute(
    ctx.db,
  );
  return new Map(rows.map((row) => [row.email, row.lang]));
}

interface HolderAddress {
  readonly email: string;
  readonly role: Role;
  readonly organisationId: string;
}

/** One for each mandate, ended ones too. */
export async function listHolderAddresses(ctx: Pick<Ctx, 'db'>): Promise<HolderAddress[]> {
  const { rows } = await sql<HolderAddress>`
    select email, role, organisation_id as "organisationId"
    from people.mandate join people.person on person.id = person_id where email is not null`.execute(ctx.db);
  return rows;
}
