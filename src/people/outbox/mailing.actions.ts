import { runAction } from '#journal/action.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { tidyValue } from '#kit/base/text.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Gate } from '#kit/http/route.ts';
import { addBulkMessages, addMessages } from '../writes.ts';
import type { BulkOrigin } from './bulk.rules.ts';
import type { mailingRefusals } from './mailing.messages.ts';
import type { Mailing, MailingObstacle } from './mailing.rules.ts';

type Refusal = Objection<keyof typeof mailingRefusals | FieldRefusal>;

export const subjectMax = 200;
export const textMax = 10_000;

interface Request {
  readonly listPath: string;
  readonly writers: Gate;
  /** Computed by the list for this request, under the sender's rights. */
  readonly mailing: Mailing;
  readonly obstacle: MailingObstacle | null;
  readonly signature: string;
  /** Set when the recipients may unsubscribe. */
  readonly bulk: Omit<BulkOrigin, 'at'> | null;
}

/** Puts one message for each address in the outbox, and answers how many. */
export async function sendMailing(
  ctx: Ctx,
  { listPath, writers, mailing, obstacle, signature, bulk }: Request,
  { form, once }: Sent,
): Promise<Result<number, Refusal>> {
  const reader = new FormReader(form);
  const read = reader.result({
    subject: tidyValue(reader.text('subject', subjectMax)),
    text: reader.text('text', textMax),
  });
  if (!read.ok) return read;
  const { subject, text } = read.value;
  const at = ctx.now();
  // The journal is public: even the number of messages would tell how many applications there are.
  const event = { event: 'mailing.queued', subject: `people/mailing/${newId(at)}`, data: { list: listPath } };
  return runAction<number, Refusal>(ctx, {
    allowed: writers,
    // Someone who goes back and writes another message sends the same key.
    once: `${once}/${sha256(JSON.stringify([subject, text, form.text('list')]))}`,
    events: event,
    work: async (tx) => {
      if (obstacle) return refuse({ field: null, code: obstacle });
      if (form.text('seen') !== mailing.version) return refuse({ field: null, code: 'RECIPIENTS_CHANGED' });
      const body = `${text}\n\n-- \n${signature}`;
      const messages = mailing.addresses.map((recipient) => ({ recipient, subject, body, at }));
      if (bulk) return ok((await addBulkMessages(tx, messages, { ...bulk, at })).size);
      return ok((await addMessages(tx, messages)).length);
    },
  });
}
