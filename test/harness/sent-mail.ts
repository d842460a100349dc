import type { Mail } from '#kit/context/mail.ts';
import { deliverOutbox } from '#people/outbox/delivery.actions.ts';
import { mailingLookOf } from '#site/news-mail/cards.component.ts';
import type { World } from './world.ts';

/** Sends all that waits in the outbox, and answers the messages. */
export async function deliveredMail(world: World): Promise<Mail[]> {
  const sent: Mail[] = [];
  await deliverOutbox(
    world.ctx,
    { send: async (mail) => void sent.push(mail) },
    undefined,
    undefined,
    mailingLookOf,
  );
  // An id starts with its time. Stories read the mail in the order in which it was written, and bulk mail last.
  const order = (mail: Mail): string => `${Number(Boolean(mail.unsubscribeUrl))}${mail.id?.slice(0, 13)}`;
  return sent.sort((a, b) => order(a).localeCompare(order(b)));
}

/** The same, with only the messages that have an attachment. */
export async function mailWithAttachments(world: World): Promise<Mail[]> {
  return (await deliveredMail(world)).filter((one) => one.attachments);
}

async function allDelivered(world: World): Promise<Mail[]> {
  const sent = await deliveredMail(world);
  return sent.length === 0 ? [] : [...sent, ...(await allDelivered(world))];
}

/** Sends all that waits, does this, and answers the corrections that then leave. */
export async function correctionsAfter(world: World, act: () => Promise<unknown>): Promise<Mail[]> {
  await allDelivered(world);
  await act();
  return (await allDelivered(world)).filter((one) => /^(Rectificatif|Correction)\s?:/.test(one.subject));
}

/** The same, answering their recipients in alphabetical order. */
export async function correctedAfter(world: World, act: () => Promise<unknown>): Promise<string[]> {
  return (await correctionsAfter(world, act)).map((one) => one.to).sort();
}
