import { runAction } from '#journal/action.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Gate } from '#kit/http/route.ts';
import type { MergeField } from '#kit/lists/list.ts';
import type { Audience as ListAudience } from '#kit/lists/routes.ts';
import { addBulkMessages, addMessages } from '../writes.ts';
import type { BulkOrigin } from './bulk.rules.ts';
import { type mailingRefusals, mailingWords } from './mailing.messages.ts';
import {
  type Addressee,
  isReminder,
  type Mailing,
  type MailingObstacle,
  recipientsMax,
  type SentMailing,
} from './mailing.rules.ts';
import {
  type Draft,
  type Merged,
  type MergedMessage,
  merge,
  otherLang,
  samplesOf,
  unknownFields,
} from './merge.rules.ts';

type Refusal = Objection<keyof typeof mailingRefusals | FieldRefusal>;

export const subjectMax = 200;
export const textMax = 10_000;

/** More would let a short text grow without bound once it is filled in for every recipient. */
const placeholdersMax = 50;

interface Audience {
  readonly addressees: readonly Addressee[];
  readonly fields: readonly MergeField[];
  /** The author's. */
  readonly lang: Lang;
  readonly signatures: Said;
}

/** Reads the form, and writes each recipient's message with its signature. */
export function composeMailing(
  form: Form,
  { addressees, fields, lang, signatures }: Audience,
): Result<Merged & Pick<Draft, 'missing'>, Refusal> {
  const reader = new FormReader<keyof typeof mailingRefusals>(form);
  const text = (name: string, lengthMax: number): string => {
    const typed = reader.text(name, lengthMax);
    if (typed.length > lengthMax) return typed;
    const unknown = unknownFields(typed, fields);
    if (unknown.length > 0) reader.object(name, 'UNKNOWN_FIELD', { text: unknown.join(', ') });
    if (typed.split('}').length - 1 > placeholdersMax)
      reader.object(name, 'TOO_MANY_FIELDS', { text: String(placeholdersMax) });
    return typed;
  };
  const isTranslated = reader.has('otherSubject') || reader.has('otherText');
  const read = reader.result<Draft>({
    lang: !isTranslated && form.text('textLang') === otherLang(lang) ? otherLang(lang) : lang,
    main: { subject: text('subject', subjectMax), body: text('text', textMax) },
    other: isTranslated
      ? { subject: text('otherSubject', subjectMax), body: text('otherText', textMax) }
      : null,
    missing: (['skip', 'blank'] as const).find((one) => one === form.text('missing')) ?? null,
  });
  if (!read.ok) return read;
  const { messages, gaps } = merge(read.value, addressees, fields);
  const signed = messages.map((one) => ({ ...one, body: `${one.body}\n\n-- \n${signatures[one.lang]}` }));
  return ok({ messages: signed, gaps, missing: read.value.missing });
}

export interface MailingRequest {
  readonly audience: Pick<ListAudience, 'back' | 'recipients'>;
  /** Keeps what was sent in the organisations' history, in the mailing's transaction. */
  readonly recordMailing: (tx: Tx, ctx: Ctx, sent: SentMailing) => Promise<void>;
  readonly listPath: string;
  readonly writers: Gate;
  /** Computed by the list for this request, under the sender's rights. */
  readonly mailing: Mailing;
  readonly obstacle: MailingObstacle | null;
  readonly merged: Merged & Pick<Draft, 'missing'>;
  /** Set when the recipients may unsubscribe. */
  readonly bulk: Omit<BulkOrigin, 'at'> | null;
}

/** Puts each message in the outbox, and answers how many. */
export async function sendMailing(
  ctx: Ctx,
  { audience, recordMailing, listPath, writers, mailing, obstacle, merged, bulk }: MailingRequest,
  { form, once }: Sent,
): Promise<Result<number, Refusal>> {
  const at = ctx.now();
  const content = ['subject', 'text', 'otherSubject', 'otherText', 'list'].map((name) => form.text(name));
  // The journal is public: even the number of messages would tell how many applications there are.
  const event = { event: 'mailing.queued', subject: `people/mailing/${newId(at)}`, data: { list: listPath } };
  return runAction<number, Refusal>(ctx, {
    allowed: writers,
    // Someone who goes back and writes another message sends the same key.
    once: `${once}/${sha256(JSON.stringify(content))}`,
    events: event,
    work: async (tx) => {
      if (obstacle) return refuse({ field: null, code: obstacle });
      if (form.text('seen') !== mailing.version) return refuse({ field: null, code: 'RECIPIENTS_CHANGED' });
      if (merged.gaps.length > 0 && merged.missing === null)
        return refuse({
          field: 'missing',
          code: 'VALUE_MISSING',
          text: merged.gaps.map((one) => one.field).join(', '),
        });
      if (merged.messages.length === 0) return refuse({ field: 'missing', code: 'ALL_LEFT_OUT' });
      if (merged.messages.length > recipientsMax) return refuse({ field: null, code: 'TOO_MANY' });
      const messages = merged.messages.map(({ recipient, subject, body, lang, ranks }) => ({
        ranks,
        recipient,
        subject,
        body,
        lang,
        at,
      }));
      if (!bulk) return ok((await addMessages(tx, messages)).length);
      const queued = isReminder(audience.recipients)
        ? new Map(
            (await addMessages(tx, messages)).map((id, rank) => [
              present(messages[rank], 'a queued message'),
              id,
            ]),
          )
        : await addBulkMessages(tx, messages, { ...bulk, at });
      const aboutActors = [...queued].flatMap(([{ ranks }, messageId]) => {
        const actorIds = new Set(ranks.flatMap((rank) => audience.recipients[rank]?.actorId ?? []));
        return [...actorIds].map((actorId) => ({ actorId, messageId }));
      });
      await recordMailing(tx, ctx, { address: audience.back, messages: aboutActors });
      return ok(queued.size);
    },
  });
}

/** Sends the author what the first recipient of each version would get. Answers the address that it goes to. */
export function sendTest(
  ctx: Ctx,
  { listPath, writers, obstacle, merged }: MailingRequest,
  recipient: string | null,
): Promise<Result<string, Refusal>> {
  const at = ctx.now();
  const test = ({ subject, body, lang }: MergedMessage) => ({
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
