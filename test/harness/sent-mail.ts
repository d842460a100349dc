import type { Mail } from '#kit/context/mail.ts';
import { deliverOutbox } from '#people/outbox/delivery.actions.ts';
import { senderLookOf } from '#site/core/mail-look.queries.ts';
import type { World } from './world.ts';

/** Sends all that waits in the outbox, and answers the messages that have an attachment. */
export async function mailWithAttachments(world: World): Promise<Mail[]> {
  const sent: Mail[] = [];
  await deliverOutbox(
    world.ctx,
    { send: async (mail) => void sent.push(mail) },
    undefined,
    undefined,
    senderLookOf,
  );
  return sent.filter((one) => one.attachments);
}
