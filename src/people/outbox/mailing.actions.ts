import { runAction } from '#journal/action.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Gate } from '#kit/http/route.ts';
import type { Audience as ListAudience } from '#kit/lists/routes.ts';
import { addBulkMessages, addMessages } from '../writes.ts';
import type { BulkOrigin } from './bulk.rules.ts';
import type { InvitedEvent } from './invitation.rules.ts';
import { type mailingRefusals, mailingWords } from './mailing.messages.ts';
import {
  isReminder,
  type Mailing,
  type MailingObstacle,
  recipientsMax,
  type SentMailing,
} from './mailing.rules.ts';
import { type Composed, type MergedMessage, samplesOf, type TypedMessage } from './merge.rules.ts';

type Refusal = Objection<keyof typeof mailingRefusals>;

export interface MailingRequest {
  readonly audience: Pick<ListAudience, 'back' | 'recipients'>;
  /** Keeps what was sent in the organisations' history, in the mailing's transaction. */
  readonly recordMailing: (tx: Tx, ctx: Ctx, sent: SentMailing) => Promise<void>;
  readonly listPath: string;
  /** The selection's query. */
  readonly query: string;
  readonly writers: Gate;
  /** Computed by the list for this request, under the sender's rights. */
  readonly mailing: Mailing;
  readonly obstacle: MailingObstacle | null;
  readonly merged: Composed;
  /** Set when the recipients may unsubscribe. */
  readonly bulk: Omit<BulkOrigin, 'at'> | null;
  /** The event that it invites to. */
  readonly event: InvitedEvent | null;
  /** Whether the sender chose a dues reminder. Null if the post lacks the question. */
  readonly reminderChoice: boolean | null;
  /** The same subject was sent lately, and the sender's page did not say so. False if the post lacks that check. */
  readonly repeatsUnseen?: boolean;
  /** Those who got the same subject lately were left out of `merged`. */
  readonly skipsRepeats?: boolean;
}

/** Puts each message in the outbox, and answers how many. */
export async function sendMailing(
  ctx: Ctx,
  request: MailingRequest,
  { values, once }: Submitted<TypedMessage & { readonly seen: string }>,
): Promise<Result<number, Refusal>> {
  const { listPath, query, writers, mailing, obstacle, merged } = request;
  const at = ctx.now();
  const content = [values.subject, values.text, values.otherSubject ?? '', values.otherText ?? '', query];
  // The journal is public: even the number of messages would tell how many applications there are.
  const event = { event: 'mailing.queued', subject: `people/mailing/${newId(at)}`, data: { list: listPath } };
  return runAction<number, Refusal>(ctx, {
    allowed: writers,
    // Someone who goes back and writes another message sends the same key.
    once: `${once}/${sha256(JSON.stringify(content))}`,
    events: event,
    work: async (tx) => {
      if (obstacle) return refuse({ field: null, code: obstacle });
      if (values.seen !== mailing.version) return refuse({ field: null, code: 'RECIPIENTS_CHANGED' });
      if (request.repeatsUnseen) return refuse({ field: null, code: 'SENT_LATELY' });
      if (request.skipsRepeats && mailing.addresses.length === 0)
        return refuse({ field: 'repeats', code: 'ALL_GOT_IT' });
      if (merged.gaps.length > 0 && merged.missing === null)
        return refuse({
          field: 'missing',
          code: 'VALUE_MISSING',
          text: merged.gaps.map((one) => one.field).join(', '),
        });
      if (merged.messages.length === 0) return refuse({ field: 'missing', code: 'ALL_LEFT_OUT' });
      if (merged.messages.length > recipientsMax) return refuse({ field: null, code: 'TOO_MANY' });
      return ok(await queueMessages(tx, ctx, request, at));
    },
  });
}

async function queueMessages(
  tx: Tx,
  ctx: Ctx,
  { audience, recordMailing, merged, bulk, event, reminderChoice }: MailingRequest,
  at: Date,
): Promise<number> {
  const { recipients, back } = audience;
  const mailingId = newId(at);
  const reminds = !event && isReminder(recipients, reminderChoice);
  // Greetings to somebody who owes dues must still leave once they have paid.
  const isAboutRows = reminds || (!event && recipients.every((one) => one.about && !one.owesDues));
  const messages = merged.messages.map(({ recipient, subject, body, lang, format, ranks }) => ({
    format,
    mailingId,
    ranks,
    recipient,
    subject,
    body,
    lang,
    about: isAboutRows ? ranks.flatMap((rank) => recipients[rank]?.about ?? []) : event?.about,
    keepsText: bulk !== null,
    at,
  }));
  if (!bulk) return (await addMessages(tx, messages)).length;
  const queued = reminds
    ? new Map(
        (await addMessages(tx, messages)).map((id, rank) => [
          present(messages[rank], 'a queued message'),
          id,
        ]),
      )
    : await addBulkMessages(tx, messages, { ...bulk, at });
  const aboutActors = [...queued].flatMap(([{ ranks }, messageId]) => {
    const actorIds = new Set(ranks.flatMap((rank) => recipients[rank]?.actorId ?? []));
    return [...actorIds].map((actorId) => ({ actorId, messageId }));
  });
  await recordMailing(tx, ctx, {
    address: back,
    isInvitation: event !== null,
    isReminder: reminderChoice === null ? undefined : reminds,
    messages: aboutActors,
  });
  await event?.record(
    tx,
    [...queued].map(([{ recipient: email, ranks }, messageId]) => {
      const row = recipients[ranks[0] ?? 0];
      return {
        email,
        messageId,
        name: row?.personName?.(email) ?? null,
        organisation: row?.organisation ?? null,
      };
    }),
  );
  return queued.size;
}

/** Sends the author what the first recipient of each version would get. Answers the address that it goes to. */
export function sendTest(
  ctx: Ctx,
  { listPath, writers, obstacle, merged }: MailingRequest,
  recipient: string | null,
): Promise<Result<string, Refusal>> {
  const at = ctx.now();
  const test = ({ subject, body, lang, format }: MergedMessage) => ({
    format,
    subject: `${mailingWords.testMark[lang]} ${subject}`,
    body,
    lang,
    at,
  });
  return runAction<string, Refusal>(ctx, {
    allowed: writers,
    once: null,
    events: { event: 'mailing.tested', subject: `people/mailing/${newId(at)}`, data: { list: listPath } },
    work: async (tx) => {
      if (obstacle) return refuse({ field: null, code: obstacle });
      if (recipient === null) return refuse({ field: null, code: 'NO_OWN_ADDRESS' });
      if (merged.messages.length === 0) return refuse({ field: 'missing', code: 'ALL_LEFT_OUT' });
      await addMessages(
        tx,
        samplesOf(merged.messages).map((one) => ({ ...test(one), recipient })),
      );
      return ok(recipient);
    },
  });
}
