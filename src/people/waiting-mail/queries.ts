import { sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { declaredLinks } from '#kit/context/declared-tables.ts';
import type { MailAbout } from '#kit/context/mail-topic.ts';
import { linkTopic } from '../links/mail-topic.queries.ts';
import { listedKinds } from './listed.queries.ts';
import type { DropReason } from './rules.ts';

interface WaitingMessage {
  readonly id: string;
  readonly recipient: string;
  readonly createdAt: Date;
  readonly about: readonly MailAbout[] | null;
  /** Empty if a passage that it shares was erased. */
  readonly body: string;
  readonly mandateId: string | null;
  readonly listedAs: readonly string[] | null;
}

/** Asked just before each attempt, for every kind of mail. Null if the message may leave. */
export async function reasonToDrop(ctx: Ctx, message: WaitingMessage): Promise<DropReason | null> {
  const { id, recipient, body, mandateId, listedAs } = message;
  if (body === '') return 'outdated';
  if (await isRefused(ctx, id)) return 'refused';
  if (listedAs && (await listedKinds(ctx, mandateId, [recipient.toLowerCase()], listedAs)).size === 0)
    return 'unlisted';
  return (await stillHolds(ctx, message)) ? null : 'outdated';
}

/** Whether its recipient has unsubscribed, or objected to its sender. Mail with a subscription of its own has another link. */
async function isRefused({ db }: Ctx, id: string): Promise<boolean> {
  const { rows } = await sql`select from people.outbox_message as m
    join people.unsubscribe_link as link on link.message_id = m.id left join people.mandate as held on held.id = m.mandate_id
    where m.id = ${id} and m.body like '%/desabonnement/%' and (
      exists (select from people.unsubscription where mailbox_hash = link.mailbox_hash)
      or exists (select from people.mail_refusal where mailbox_hash = link.mailbox_hash and status = 'objected'
        and organisation_id = coalesce(held.organisation_id, m.organisation_id)))`.execute(db);
  return rows.length > 0;
}

/** Each of its topics must hold, for at least one of the records that it names. */
async function stillHolds(ctx: Ctx, message: WaitingMessage): Promise<boolean> {
  if (message.about === null) return true;
  const topics = [...ctx.data.flatMap((one) => one.mail ?? []), ...declaredLinks(ctx.data).map(linkTopic)];
  const mail = {
    messageId: message.id,
    recipient: message.recipient.toLowerCase(),
    queuedAt: message.createdAt,
  };
  const unconfirmed = new Set(message.about.map((one) => one.topic));
  for (const about of message.about) {
    const topic = present(
      topics.find(({ name }) => name === about.topic),
      `the mail topic ${about.topic} is declared`,
    );
    if (unconfirmed.has(topic.name) && (await topic.holds(ctx, { ...about, ...mail })))
      unconfirmed.delete(topic.name);
  }
  return unconfirmed.size === 0;
}
