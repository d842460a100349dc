import { z } from 'zod';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { addressWords } from '#kit/base/pasted-address.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { addMessages } from '#people/writes.ts';
import { lockDraft } from '../agenda/sitting.actions.ts';
import { convocationPermissions } from '../core/permissions.ts';
import type { ConvocationTables } from '../model/convocation.tables.ts';
import { sittingEvent } from '../sittings/transaction.actions.ts';
import { copyMessage } from './content.rules.ts';
import type { copyRefusals } from './copies.messages.ts';
import { convocationTopic } from './mail-topic.queries.ts';
import { findConvocation, owesCopy } from './queries.ts';

type CopyRefusal = keyof typeof copyRefusals;

const addressesMax = 5000;

/** Each address once. An entry may carry a name, as in `Mairie <mairie@example.org>` or a row of a spreadsheet. */
function readAddresses(read: FormReader<CopyRefusal>): string[] {
  const addresses = new Set<string>();
  for (const line of read.text('recipients', 500_000).split(/[\r\n]+/)) {
    const words = addressWords(line);
    const wrong =
      words.length === 0 ? line.trim() : words.find((word) => !z.email().max(254).safeParse(word).success);
    if (wrong) read.object('recipients', 'ADDRESS_UNREADABLE', { text: wrong.slice(0, 100) });
    for (const word of words) addresses.add(word);
  }
  if (addresses.size > addressesMax)
    read.object('recipients', 'TOO_MANY_ADDRESSES', { text: `${addressesMax}` });
  return [...addresses];
}

/**
 * Sends the copy of a convocation to the municipal councillors who do not sit on the EPCI's council (L5211-40-2 CGCT), or
 * records the day it was sent by other means. Only the outbox holds the addresses.
 */
export function copyConvocation(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly page: string; readonly sent: Sent },
): Promise<Result<JournalEvent, Objection<CopyRefusal | FieldRefusal>>> {
  const at = ctx.now();
  return runAction(ctx, {
    allowed: those(convocationPermissions, 'sitting.prepare'),
    once: given.sent.once,
    lock: async (tx) => {
      const { sitting, draft } = await lockDraft(tx, viewer, given.slug, at);
      const convocation = found(await findConvocation({ db: tx }, draft.id));
      const prepares = may(viewer, convocationPermissions, 'sitting.prepare', draft.assembly.organisationId);
      if (!prepares || !owesCopy(convocation)) throw new Stop('NOT_FOUND');
      return { sitting, draft, convocation };
    },
    work: async (
      tx,
      { sitting, draft, convocation },
    ): Promise<Result<JournalEvent, Objection<CopyRefusal | FieldRefusal>>> => {
      const read = new FormReader<CopyRefusal>(given.sent.form);
      if (read.has('recipients') === read.has('sentOn')) read.object('recipients', 'COPY_EITHER');
      if (read.has('recipients') && sitting.state !== 'convened') read.object('recipients', 'COPY_TOO_LATE');
      const addresses = read.has('recipients') ? readAddresses(read) : [];
      const sentOn = read.has('sentOn') ? read.day('sentOn', civilDay(at)) : civilDay(at);
      const convenedOn = civilDay(convocation.sentAt);
      if (sentOn < convenedOn) read.object('sentOn', 'COPY_BEFORE_CONVOCATION', { day: convenedOn });
      const typed = read.result(null);
      if (!typed.ok) return typed;
      const message = copyMessage(draft, given.page);
      await addMessages(
        tx,
        addresses.map((recipient) => ({
          recipient,
          ...message,
          about: mailAbout(convocationTopic, convocation.id),
          at,
        })),
      );
      const messages = addresses.length;
      await tx
        .withTables<ConvocationTables>()
        .insertInto('council.convocation_copy')
        .values({ id: newId(at), convocation_id: convocation.id, sent_on: sentOn, messages, at })
        .execute();
      return ok(sittingEvent(sitting, 'convocation.copied', { sentOn, messages }));
    },
    events: (event) => [event],
  });
}
