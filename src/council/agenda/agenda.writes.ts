import { newId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import { isExemption } from '../law/dated-law.rules.ts';
import type { ConvocationTables } from '../model/convocation.tables.ts';
import type { PlanTyped } from './form.rules.ts';

/**
 * Writes a sitting in preparation, under the next free address of the instance: « seance-7 ». The caller holds the
 * assembly's row. Answers the slug.
 */
export async function storePlan(
  tx: Tx,
  given: {
    readonly id: string;
    readonly assemblyId: string;
    readonly plan: PlanTyped;
    readonly follows: string | null;
    /** The cancelled sitting that this one takes the place of. */
    readonly replaces?: string | null;
  },
  at: Date,
): Promise<string> {
  const db = tx.withTables<ConvocationTables>();
  await lockSittingSlugs(tx);
  const { count } = await db
    .selectFrom('council.sitting')
    .select(({ fn }) => fn.countAll<bigint>().as('count'))
    .where('slug', 'like', 'seance-%')
    .executeTakeFirstOrThrow();
  const slug = `seance-${Number(count) + 1}`;
  const { plan } = given;
  await db
    .insertInto('council.sitting')
    .values({
      id: given.id,
      assembly_id: given.assemblyId,
      slug,
      title_fr: plan.titleFr,
      title_en: plan.titleEn,
      standing: 'real',
      planned_at: plan.plannedAt,
      state: 'drafted',
      version: 0,
    })
    .execute();
  await db
    .insertInto('council.sitting_plan')
    .values({
      sitting_id: given.id,
      notice: plan.notice,
      venue: plan.venue,
      place: plan.place,
      urgency_reason: plan.urgencyReason,
      follows: given.follows,
      replaces: given.replaces ?? null,
      drafted_at: at,
    })
    .execute();
  return slug;
}

/** Sitting addresses are numbered across the instance: two assemblies take theirs one after the other. */
export async function lockSittingSlugs(tx: Tx): Promise<void> {
  await tx
    .selectNoFrom(({ fn, val }) =>
      fn('pg_advisory_xact_lock', [fn('hashtext', [val('council.sitting.slug')])]).as('locked'),
    )
    .execute();
}

/** A file that another module puts before an assembly. */
export interface AgendaItem {
  /** `label/candidature/<id>`: an item about it already on the draft is moved, not written again. */
  readonly subject: string;
  readonly titleFr: string;
  readonly titleEn: string;
  /** What is put to the vote, in a sentence. */
  readonly object: string;
  /** What members read beforehand. */
  readonly note: string;
}

/** A member whom somebody else knows to be interested in a file. */
export interface KnownInterest {
  readonly subject: string;
  readonly personId: string;
}

export interface DraftedAgenda {
  readonly sittingId: string;
  readonly slug: string;
}

/**
 * Puts files on a sitting being prepared, in this order, after what its secretariat wrote there itself. `draft` names one
 * already begun; else `plan` begins it. A sitting convened meanwhile violates `AGENDA_FROZEN`.
 */
export async function draftAgenda(
  tx: Tx,
  given: {
    readonly assemblyId: string;
    readonly draft: DraftedAgenda | null;
    readonly plan: PlanTyped;
    readonly items: readonly AgendaItem[];
  },
  at: Date,
): Promise<DraftedAgenda> {
  const db = tx.withTables<ConvocationTables>();
  // The secretariat's own acts take this row first too: one hand at a time on an agenda.
  const { assemblyId, plan } = given;
  await db
    .selectFrom('council.assembly')
    .select('id')
    .where('id', '=', assemblyId)
    .forNoKeyUpdate()
    .execute();
  const drafted = given.draft ?? (await begin(tx, assemblyId, plan, at));
  await db
    .updateTable('council.sitting')
    .set((set) => ({ version: set('version', '+', 1) }))
    .where('id', '=', drafted.sittingId)
    .execute();
  const there = await db
    .selectFrom('council.draft_item')
    .select(['id', 'subject'])
    .where('sitting_id', '=', drafted.sittingId)
    .where('rank', 'is not', null)
    .orderBy('rank')
    .execute();
  const ours = new Map(
    there.flatMap((one) => (one.subject === null ? [] : [[one.subject, one.id] as const])),
  );
  const ids: string[] = [];
  for (const item of given.items)
    ids.push(ours.get(item.subject) ?? (await addItem(tx, drafted.sittingId, item, at)));
  const others = there.map((one) => one.id).filter((id) => !ids.includes(id));
  await rank(tx, [...others, ...ids]);
  return drafted;
}

async function begin(tx: Tx, assemblyId: string, plan: PlanTyped, at: Date): Promise<DraftedAgenda> {
  const sittingId = newId(at);
  return { sittingId, slug: await storePlan(tx, { id: sittingId, assemblyId, plan, follows: null }, at) };
}

/** Without a rank until the whole order is written. */
async function addItem(tx: Tx, sittingId: string, item: AgendaItem, at: Date): Promise<string> {
  const db = tx.withTables<ConvocationTables>();
  const id = newId(at);
  await db
    .insertInto('council.draft_item')
    .values({
      ...{ id, sitting_id: sittingId, rank: null, title_fr: item.titleFr, title_en: item.titleEn },
      ...{ object: item.object, rapporteur: null, subject: item.subject, matter_code: null },
      carried_from: null,
    })
    .execute();
  await db.insertInto('council.item_note').values({ item_id: id, version: 1, text: item.note, at }).execute();
  return id;
}

async function rank(tx: Tx, ids: readonly string[]): Promise<void> {
  const db = tx.withTables<ConvocationTables>();
  // Out of the way first: no two items ever share a rank.
  await db.updateTable('council.draft_item').set({ rank: null }).where('id', 'in', ids).execute();
  for (const [index, id] of ids.entries())
    await db
      .updateTable('council.draft_item')
      .set({ rank: index + 1 })
      .where('id', '=', id)
      .execute();
}

/**
 * Notes interests that somebody else than the member established, on the items of this sitting: kept out from the convocation
 * on, or at once when it has left. A member who has no seat, or an item voted already, is passed over.
 */
export async function noteKnownInterests(
  tx: Tx,
  sittingId: string,
  interests: readonly KnownInterest[],
  at: Date,
): Promise<void> {
  const db = tx.withTables<ConvocationTables>();
  const sitting = await db
    .updateTable('council.sitting')
    .set((set) => ({ version: set('version', '+', 1) }))
    .where('id', '=', sittingId)
    .returning(['state', 'assembly_id'])
    .executeTakeFirstOrThrow();
  const seats = await db
    .selectFrom('council.seat')
    .select(['id', 'person_id'])
    .where('assembly_id', '=', sitting.assembly_id)
    .where('ends_on', 'is', null)
    .execute();
  const items = await db
    .selectFrom('council.draft_item as draft')
    .leftJoin('council.item as item', 'item.id', 'draft.id')
    .select(['draft.id', 'draft.subject', 'item.state'])
    .where('draft.sitting_id', '=', sittingId)
    .where('draft.rank', 'is not', null)
    .execute();
  for (const one of interests) {
    const seat = seats.find((each) => each.person_id === one.personId);
    const item = items.find((each) => each.subject === one.subject);
    const over = item?.state && item.state !== 'scheduled' && item.state !== 'under_discussion';
    if (!seat || !item || over) continue;
    await db
      .insertInto('council.known_interest')
      .values({ item_id: item.id, seat_id: seat.id, at })
      .onConflict((conflict) => conflict.doNothing())
      .execute();
    if (item.state !== null) await declare(tx, item.id, seat.id, at);
  }
}

async function declare(tx: Tx, itemId: string, seatId: string, at: Date): Promise<void> {
  const db = tx.withTables<ConvocationTables>();
  const last = await db
    .selectFrom('council.recusal')
    .select(['number', 'kind'])
    .where('item_id', '=', itemId)
    .where('seat_id', '=', seatId)
    .orderBy('number', 'desc')
    .executeTakeFirst();
  // The member had declared it already.
  if (last && last.kind !== 'withdrawn' && !isExemption(last.kind)) return;
  await db
    .insertInto('council.recusal')
    .values({
      ...{ id: newId(at), item_id: itemId, seat_id: seatId, kind: 'personal_interest', declared_at: at },
      ...{ origin: 'secretariat', number: (last?.number ?? 0) + 1 },
    })
    .execute();
}
