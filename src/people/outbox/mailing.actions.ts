import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { authorOf } from '#journal/record.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { inBatches } from '#kit/formats/csv-stream.ts';
import { plainMail } from '#kit/formats/mail-markdown.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Gate } from '#kit/http/route.ts';
import type { Audience as ListAudience } from '#kit/lists/routes.ts';
import { listedKinds } from '../waiting-mail/listed.queries.ts';
import { addBulkMessages, addMessages } from '../writes.ts';
import type { BulkOrigin } from './bulk.rules.ts';
import type { InvitedEvent } from './invitation.rules.ts';
import { keptText } from './kept-text.rules.ts';
import { type mailingRefusals, mailingWords } from './mailing.messages.ts';
import {
  isReminder,
  listedKindsOf,
  type Mailing,
  type MailingObstacle,
  recipientsMax,
  type SentMailing,
} from './mailing.rules.ts';
import type { DoubtfulLink } from './mailings/checks.rules.ts';
import type { WrittenMailing } from './mailings/rules.ts';
import { sharedTexts } from './mailings/shared-text.rules.ts';
import { draftObstacle, type OpenDraft, storeMailing } from './mailings/writes.ts';
import { type Composed, type MergedMessage, samplesOf } from './merge.rules.ts';

type Refusal = Objection<keyof typeof mailingRefusals>;

export interface MailingRequest {
  readonly audience: Pick<ListAudience, 'back' | 'recipients'>;
  /** Keeps what was sent in the organisations' history, in the mailing's transaction. */
  readonly recordMailing: (tx: Tx, ctx: Ctx, sent: SentMailing) => Promise<void>;
  readonly listPath: string;
  /** What is stored of it. */
  readonly written: WrittenMailing;
  readonly draft: OpenDraft | 'gone' | null;
  readonly writers: Gate;
  /** Computed by the list for this request, under the sender's rights. */
  readonly mailing: Mailing;
  readonly obstacle: MailingObstacle | null;
  readonly merged: Composed;
  /** Set when the recipients may unsubscribe. */
  readonly bulk: Omit<BulkOrigin, 'at'> | null;
  /** The event that it invites to. */
  readonly event: InvitedEvent | null;
  /** Whether the sender chose a dues reminder. */
  readonly reminderChoice: boolean;
  /** The same subject was sent lately, and the sender's page did not say so. */
  readonly repeatsUnseen?: boolean;
  /** Those who got the same subject lately were left out of `merged`. */
  readonly skipsRepeats?: boolean;
  /** The doubtful links that the sender's page did not show. */
  readonly unseenLinks?: readonly DoubtfulLink[];
}

type Sent = Pick<Submitted<{ readonly seen: string }>, 'values' | 'once'>;

function refusalOf(request: MailingRequest, seen: string): Refusal | null {
  const { mailing, obstacle, merged, unseenLinks = [] } = request;
  if (obstacle) return { field: null, code: obstacle };
  if (seen !== mailing.version) return { field: null, code: 'RECIPIENTS_CHANGED' };
  if (request.repeatsUnseen) return { field: null, code: 'SENT_LATELY' };
  if (request.skipsRepeats && mailing.addresses.length === 0) return { field: 'repeats', code: 'ALL_GOT_IT' };
  if (unseenLinks.length > 0)
    return {
      field: null,
      code: 'LINKS_TO_CHECK',
      text: unseenLinks.map((one) => one.title ?? one.url).join(', '),
    };
  if (merged.gaps.length > 0 && merged.missing === null)
    return { field: 'missing', code: 'VALUE_MISSING', text: merged.gaps.map((one) => one.field).join(', ') };
  if (merged.messages.length === 0) return { field: 'missing', code: 'ALL_LEFT_OUT' };
  return merged.messages.length > recipientsMax ? { field: null, code: 'TOO_MANY' } : null;
}

/** Stores the mailing in the transaction of `work`, in place of its draft if it has one. */
function writeMailing<Done>(
  ctx: Ctx,
  { listPath, writers, written, draft }: MailingRequest,
  step: {
    readonly state: 'draft' | 'scheduled' | 'queued';
    readonly sendAt: Date | null;
    readonly once: string;
  },
  work: (tx: Tx, id: string) => Promise<Result<Done, Refusal>>,
): Promise<Result<Done, Refusal>> {
  const at = ctx.now();
  const id = draft && draft !== 'gone' ? draft.id : newId(at);
  const event = { draft: 'mailing.saved', scheduled: 'mailing.planned', queued: 'mailing.queued' }[
    step.state
  ];
  const { subject, content, query } = written;
  const texts = [
    subject,
    content?.text,
    content?.otherSubject,
    content?.otherText,
    content?.skippedGroups,
    query,
  ];
  return runAction<Done, Refusal>(ctx, {
    allowed: writers,
    // Someone who goes back and writes another message sends the same key.
    once: `${step.once}/${sha256(JSON.stringify([step.state, step.state === 'scheduled' && step.sendAt, texts]))}`,
    isLong: true,
    // The journal is public: even the number of messages would tell how many applications there are.
    events: { event, subject: `people/mailing/${id}`, data: { list: listPath } },
    work: async (tx) => {
      const code = draft === 'gone' ? 'DRAFT_GONE' : await draftObstacle(tx, draft);
      if (code) return refuse({ field: null, code });
      await storeMailing(tx, written, { ...step, id, at });
      return work(tx, id);
    },
  });
}

/** Answers the mailing's id. */
export function saveMailingDraft(
  ctx: Ctx,
  request: MailingRequest,
  once: string,
  sendAt: Date | null,
): Promise<Result<string, Refusal>> {
  return writeMailing(ctx, request, { state: 'draft', sendAt, once }, async (_tx, id) => ok(id));
}

/** It must be fit to leave now, and is checked again when it is due. Answers its id. */
export function scheduleMailing(
  ctx: Ctx,
  request: MailingRequest,
  { values, once }: Sent,
  sendAt: Date,
): Promise<Result<string, Refusal>> {
  return writeMailing(ctx, request, { state: 'scheduled', sendAt, once }, async (_tx, id) => {
    const refusal = refusalOf(request, values.seen);
    return refusal ? refuse(refusal) : ok(id);
  });
}

/** Puts all the messages in the outbox in one transaction, and answers the mailing's id and how many. */
export function sendMailing(
  ctx: Ctx,
  request: MailingRequest,
  { values, once }: Sent,
): Promise<Result<{ id: string; count: number }, Refusal>> {
  const at = ctx.now();
  return writeMailing(ctx, request, { state: 'queued', sendAt: at, once }, async (tx, id) => {
    const refusal = refusalOf(request, values.seen);
    return refusal ? refuse(refusal) : ok({ id, count: await queueMessages(tx, ctx, request, id, at) });
  });
}

/** How many texts are in memory at once. */
const batchSize = 250;

async function queueMessages(
  tx: Tx,
  ctx: Ctx,
  request: MailingRequest,
  mailingId: string,
  at: Date,
): Promise<number> {
  const { audience, merged, bulk, event, reminderChoice, listPath } = request;
  const { recipients } = audience;
  const reminds = !event && isReminder(recipients, reminderChoice);
  // Greetings to somebody who owes dues must still leave once they have paid.
  const isAboutRows = reminds || (!event && recipients.every((one) => one.about && !one.owesDues));
  const { passages, shorten } = sharedTexts(
    merged.outlines.flatMap(({ body, format }) => [body, keptText(plainMail(body, format), false)]),
  );
  const reader = { db: readOnly(tx), data: ctx.data, now: ctx.now };
  const queued: Queued[] = [];
  for (const batch of inBatches(merged.messages, batchSize)) {
    const addresses = batch.map((one) => one.recipient);
    const listed = await listedKinds(
      reader,
      authorOf(tx)?.mandateId ?? null,
      addresses,
      listedKindsOf(listPath),
    );
    const messages = batch.map(({ recipient, subject, body, lang, format, ranks, textRank }) => ({
      format,
      mailingId,
      textRank,
      ranks,
      recipient,
      subject,
      body: body(),
      lang,
      about: isAboutRows ? ranks.flatMap((rank) => recipients[rank]?.about ?? []) : event?.about,
      shorten,
      listedAs: listed.get(recipient),
      keepsText: bulk !== null,
      at,
    }));
    const added =
      bulk && !reminds
        ? await addBulkMessages(tx, messages, { ...bulk, at })
        : (await addMessages(tx, messages)).map(
            (id, rank) => [present(messages[rank], 'a queued message'), id] as const,
          );
    for (const [{ recipient: email, ranks }, messageId] of added) queued.push({ email, ranks, messageId });
  }
  await sql`update people.mailing set shared_texts = ${passages}::text[] where id = ${mailingId}`.execute(tx);
  // With statistics that expect an empty queue, each message would be found by sorting all the others.
  if (queued.length > batchSize)
    await sql`analyze (skip_locked) people.outbox_message (state, paused, priority, mailing_id, next_attempt_at)`.execute(
      tx,
    );
  if (bulk) await recordQueued(tx, ctx, request, queued, reminds);
  return queued.length;
}

interface Queued {
  readonly email: string;
  readonly ranks: readonly number[];
  readonly messageId: string;
}

/** In the history of each organisation, and among the event's guests. */
async function recordQueued(
  tx: Tx,
  ctx: Ctx,
  { audience: { recipients, back }, recordMailing, event }: MailingRequest,
  queued: readonly Queued[],
  reminds: boolean,
): Promise<void> {
  const aboutActors = queued.flatMap(({ ranks, messageId }) => {
    const actorIds = new Set(ranks.flatMap((rank) => recipients[rank]?.actorId ?? []));
    return [...actorIds].map((actorId) => ({ actorId, messageId }));
  });
  await recordMailing(tx, ctx, {
    address: back,
    isReminder: reminds,
    messages: aboutActors,
  });
  await event?.record(
    tx,
    queued.map(({ email, ranks, messageId }) => {
      const row = recipients[ranks[0] ?? 0];
      return {
        email,
        messageId,
        name: row?.personName?.(email) ?? null,
        organisation: row?.organisation ?? null,
      };
    }),
  );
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
    body: body(),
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
