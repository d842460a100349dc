import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type MailAbout, mailAbout } from '#kit/context/mail-topic.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { addressesOf } from '#people/public.ts';
import { addMessage, newLink } from '#people/writes.ts';
import type { Enclosure } from '../agenda/papers.rules.ts';
import { setSlidesPublic, shareText } from '../agenda/papers.writes.ts';
import { lockOwnDraft } from '../agenda/sitting.actions.ts';
import {
  type ConvenedMember,
  nextConvocationNumber,
  presidentSeat,
  readMembers,
} from '../assemblies/queries.ts';
import { declareKnownInterests } from '../attendance/interests.actions.ts';
import { convocationLinkKind } from '../core/link-kind.rules.ts';
import { convocationPermissions } from '../core/permissions.ts';
import { actsMatterOf } from '../law/acts-matter.rules.ts';
import { fillsPosts } from '../law/item-kind.rules.ts';
import type { ConvocationNotice } from '../law/notice.rules.ts';
import type { ConvocationTables } from '../model/convocation.tables.ts';
import { type Draft, noteOf } from '../model/draft.rules.ts';
import type { SeatNow } from '../model/sitting.rules.ts';
import type { SubstituteTables } from '../model/sitting.tables.ts';
import { sittingTransition } from '../model/sitting-state.rules.ts';
import { readBroadcast } from '../sittings/sitting.queries.ts';
import { sittingEvent, storeSittingStep } from '../sittings/transaction.actions.ts';
import {
  type ConvocationRefusal,
  convocationConstraints,
  convocationLacks,
  refusedFor,
} from './checks.rules.ts';
import { convocationMessage, type FrozenAgenda, frozenAgenda } from './content.rules.ts';
import { convocationTopic } from './mail-topic.queries.ts';

/**
 * Copies the draft into the sitting: where it is held, its items, notes in force, pieces in force. Before the convocation is
 * written: after it, the database refuses any other item.
 */
export async function storeAgenda(
  tx: Tx,
  draft: Draft,
  seats: readonly Pick<SeatNow, 'id' | 'personId'>[],
  at: Date,
): Promise<void> {
  const db = tx.withTables<ConvocationTables>();
  await db.updateTable('council.sitting').set({ venue: draft.venue }).where('id', '=', draft.id).execute();
  // A renewal may change the president before the sitting.
  const heldAt = draft.plannedAt > at ? draft.plannedAt : at;
  const chair = await presidentSeat(tx, draft.assembly.organisationId, seats, heldAt);
  await db
    .insertInto('council.item')
    .values(
      draft.items.map((item, index) => ({
        id: item.id,
        sitting_id: draft.id,
        rank: index + 1,
        title_fr: item.titleFr,
        title_en: item.titleEn,
        object: item.object,
        subject: item.subject,
        rapporteur: item.rapporteur,
        chair_seat_id: chair,
        matter_code: item.matterCode,
        matter_name: item.matterCode === null ? null : (actsMatterOf(item.matterCode)?.name.fr ?? null),
        carried_from: item.carriedFrom,
        kind: item.nature === 'initial_budget' ? item.nature : (item.kind ?? 'deliberation'),
        budget_sent_on: item.budgetSentOn ?? null,
        state: 'scheduled' as const,
      })),
    )
    .execute();
  await db
    .insertInto('council.convened_item')
    .values(
      draft.items.map((item) => {
        const note = noteOf(item);
        return { item_id: item.id, note: note?.text ?? null, note_version: note?.version ?? null };
      }),
    )
    .execute();
  const posts = draft.items
    .filter((item) => fillsPosts(item.kind ?? 'deliberation'))
    .map(({ id, post = null, posts = 1 }) => ({ item_id: id, rank: 1, post, posts, at }));
  if (posts.length > 0) await db.insertInto('council.nomination').values(posts).execute();
  const pieces = draft.items.flatMap((item) =>
    item.pieces.map((piece, index) => ({
      item_id: item.id,
      rank: index + 1,
      piece_id: piece.id,
      filename: piece.filename,
      bytes: piece.bytes,
      sha256: piece.sha256,
    })),
  );
  if (pieces.length > 0) await db.insertInto('council.convened_piece').values(pieces).execute();
}

/** Writes the convocation, its line of the register included. Answers its id and number. */
export async function storeConvocation(
  tx: Tx,
  given: {
    readonly draft: Draft;
    readonly notice: ConvocationNotice;
    readonly agenda: FrozenAgenda;
    readonly sent: string;
    readonly sitting: string;
  },
  at: Date,
): Promise<{ readonly id: string; readonly number: number }> {
  const { draft, notice, agenda } = given;
  const db = tx.withTables<ConvocationTables>();
  // Two sittings of one assembly convened at once take two numbers. Not « for update »: each already holds the assembly's key,
  // through the sitting it changed, and they would wait for each other.
  await db
    .selectFrom('council.assembly')
    .select('id')
    .where('id', '=', draft.assembly.id)
    .forNoKeyUpdate()
    .execute();
  const id = newId(at);
  const number = await nextConvocationNumber(tx, draft.assembly.id);
  await db
    .insertInto('council.convocation')
    .values({
      id,
      number,
      sitting_id: draft.id,
      assembly_id: draft.assembly.id,
      profile: draft.assembly.profile,
      notice: draft.notice,
      urgency_reason: draft.notice === 'urgent' ? draft.urgencyReason : null,
      venue: draft.venue,
      place: draft.place,
      follows: draft.follows?.id ?? null,
      planned_at: draft.plannedAt,
      sent_at: at,
      sent_on: given.sent,
      sitting_on: given.sitting,
      clear_days: notice.clearDays,
      required_days: notice.required,
      article: notice.article,
      agenda: agenda.text,
      agenda_sha256: agenda.sha256,
    })
    .execute();
  return { id, number };
}

/**
 * One sending per member in office (L2121-10 CGCT), in the transaction that convenes: by e-mail with a personal link where
 * an address is known, else to be handed over in writing. Of a link only the fingerprint is kept.
 */
export async function sendToMembers(
  tx: Tx,
  given: {
    readonly draft: Draft;
    readonly convocation: { readonly id: string; readonly number: number };
    readonly members: readonly ConvenedMember[];
    readonly linkTo: (secret: string) => string;
    readonly pageOf: (slug: string) => string;
  },
  at: Date,
): Promise<{ readonly byEmail: number }> {
  const page = given.pageOf(given.draft.slug);
  const { live } = await readBroadcast(tx, given.draft.id);
  const sendings = [];
  const about = mailAbout(convocationTopic, given.convocation.id);
  for (const member of given.members) {
    const common = {
      id: newId(at),
      convocation_id: given.convocation.id,
      seat_id: member.seatId,
      person_id: member.personId,
      at,
    };
    if (member.email === null) {
      sendings.push({ ...common, channel: 'by_hand' as const, message_id: null, link_hash: null });
      continue;
    }
    const link = newLink(convocationLinkKind, at);
    const said = convocationMessage(given.draft, { link: given.linkTo(link.secret), page, live });
    const message = await addMessage(tx, { recipient: member.email, ...said, about }, at);
    sendings.push({ ...common, channel: 'email' as const, message_id: message, link_hash: link.hash });
  }
  await tx
    .withTables<ConvocationTables>()
    .insertInto('council.convocation_sending')
    .values(sendings)
    .execute();
  return { byEmail: sendings.filter((one) => one.channel === 'email').length };
}

/**
 * The copy that each substitute receives (L5211-6 CGCT), in the transaction that convenes: by e-mail where an address is
 * known, else to be handed over in writing. Answers how many.
 */
export async function sendToSubstitutes(
  tx: Tx,
  given: {
    readonly draft: Draft;
    readonly convocation: { readonly id: string };
    readonly seats: readonly SeatNow[];
    readonly pageOf: (slug: string) => string;
  },
  at: Date,
): Promise<number> {
  const named = given.seats.flatMap((seat) => seat.substitute ?? []);
  if (named.length === 0) return 0;
  const page = given.pageOf(given.draft.slug);
  const { live } = await readBroadcast(tx, given.draft.id);
  const said = convocationMessage(given.draft, { link: null, page, live });
  const about = mailAbout(convocationTopic, given.convocation.id);
  const rows = await told(tx, { convocationId: given.convocation.id, named, said, about }, at);
  await tx.withTables<SubstituteTables>().insertInto('council.substitute_sending').values(rows).execute();
  return rows.length;
}

/** Tells whoever received a copy that the sitting is cancelled, as its members are. Answers how many. */
export async function tellSubstitutes(
  tx: Tx,
  convocationId: string,
  said: { readonly subject: string; readonly body: string },
  at: Date,
): Promise<number> {
  const db = tx.withTables<SubstituteTables>();
  const named = await db
    .selectFrom('council.substitute_sending as sending')
    .innerJoin('council.substitute as named', 'named.id', 'sending.substitute_id')
    .select(['named.id', 'named.person_id as personId'])
    .where('sending.convocation_id', '=', convocationId)
    .execute();
  if (named.length === 0) return 0;
  const rows = await told(tx, { convocationId, named, said }, at);
  await db.insertInto('council.substitute_notice').values(rows).execute();
  return rows.length;
}

/** By e-mail where an address is known today, else in writing. */
async function told(
  tx: Tx,
  given: {
    readonly convocationId: string;
    readonly about?: MailAbout;
    readonly named: readonly { readonly id: string; readonly personId: string }[];
    readonly said: { readonly subject: string; readonly body: string };
  },
  at: Date,
): Promise<SubstituteTables['council.substitute_sending'][]> {
  const emails = await addressesOf(
    { db: tx },
    given.named.map((one) => one.personId),
  );
  const rows = [];
  for (const { id, personId } of given.named) {
    const recipient = emails.get(personId);
    const message = recipient
      ? await addMessage(tx, { recipient, ...given.said, about: given.about }, at)
      : null;
    rows.push({
      convocation_id: given.convocationId,
      substitute_id: id,
      channel: message === null ? ('by_hand' as const) : ('email' as const),
      message_id: message,
      at,
    });
  }
  return rows;
}

/**
 * Convenes the council (L2121-10, L2121-12 CGCT): the clear days are counted from this very day, the agenda, its notes and
 * the fingerprints of its pieces are frozen, one sending is made per member in office and a copy per substitute (L5211-6),
 * and the sitting becomes public, in one act. `seen` is the fingerprint that the person read before sending: an agenda that changed since is refused.
 */
export function sendConvocation(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly slug: string;
    readonly seen: string;
    readonly enclosures?: readonly Enclosure[];
    readonly once: string;
    readonly linkTo: (secret: string) => string;
    readonly pageOf: (slug: string) => string;
  },
): Promise<Result<readonly JournalEvent[], ConvocationRefusal>> {
  const at = ctx.now();
  return runAction(ctx, {
    allowed: those(convocationPermissions, 'sitting.prepare'),
    once: given.once,
    lock: (tx) => lockOwnDraft(tx, viewer, given.slug, at, 'sitting.prepare'),
    work: async (tx, { sitting, draft }): Promise<Result<readonly JournalEvent[], ConvocationRefusal>> => {
      const days = { sent: civilDay(at), sitting: civilDay(draft.plannedAt) };
      const ready = convocationLacks(draft, { ...days, members: sitting.seats.length });
      const short = ready.notice.lawful === 'no' ? 'raised' : 'clear';
      const step = sittingTransition(sitting.state, 'convene', { NOTICE_TOO_SHORT: short });
      if (sitting.state !== 'drafted') return refuse(refusedFor('ALREADY_CONVENED'));
      const lacks = ready.lacks.map((lack) => ({ ...lack, field: null }));
      const agenda = frozenAgenda(draft);
      const changed = agenda.sha256 === given.seen ? [] : [refusedFor('AGENDA_CHANGED')];
      if (!step.ok || lacks.length + changed.length > 0) return refuse(...lacks, ...changed);
      const members = await readMembers(tx, sitting.seats);
      await storeAgenda(tx, draft, sitting.seats, at);
      for (const { kind, itemId } of given.enclosures ?? [])
        await (kind === 'text'
          ? shareText(tx, itemId, 'with_notice', at)
          : setSlidesPublic(tx, itemId, true));
      await declareKnownInterests(tx, draft, at);
      await storeSittingStep(tx, sitting, step.value, at);
      const convocation = await storeConvocation(tx, { draft, notice: ready.notice, agenda, ...days }, at);
      const sent = await sendToMembers(tx, { draft, convocation, members, ...given }, at);
      const { pageOf } = given;
      const copies = await sendToSubstitutes(tx, { draft, convocation, seats: sitting.seats, pageOf }, at);
      return ok([
        sittingEvent(sitting, 'sitting.convened', {
          convocation: convocation.id,
          number: convocation.number,
          notice: draft.notice,
          sentOn: days.sent,
          sittingOn: days.sitting,
          clearDays: ready.notice.clearDays,
          required: ready.notice.required,
          agenda: agenda.sha256,
          members: members.length,
          byEmail: sent.byEmail,
          ...(copies > 0 && { substitutes: copies }),
        }),
      ]);
    },
    events: (events) => events,
    constraints: convocationConstraints,
  });
}
