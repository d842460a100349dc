import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { declaredLinks } from '#kit/context/declared-tables.ts';
import type { MailAbout } from '#kit/context/mail-topic.ts';
import { linkTopic } from '../links/mail-topic.queries.ts';

interface WaitingMessage {
  readonly id: string;
  readonly recipient: string;
  readonly createdAt: Date;
  readonly about: readonly MailAbout[] | null;
}

/** Each of its topics must hold, for at least one of the records that it names. */
export async function stillHolds(ctx: Ctx, message: WaitingMessage): Promise<boolean> {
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
