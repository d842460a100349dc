import { sql } from 'kysely';
import { findPiece, type Piece } from '#evidence/public.ts';
import { addPiece } from '#evidence/writes.ts';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ReadDb, Tx } from '#kit/db/database.ts';
import { plainParts } from '#kit/db/plain-texts.ts';
import { asMarkdown } from '#kit/formats/plain-text.ts';
import { those } from '#kit/http/route-line.ts';
import { carryKnownInterests } from '../attendance/interests.actions.ts';
import { convocationPermissions } from '../core/permissions.ts';
import type { ItemNature } from '../law/dated-law.rules.ts';
import type { ConvocationTables } from '../model/convocation.tables.ts';
import type { Draft, DraftItem } from '../model/draft.rules.ts';
import type { ItemNow, SittingNow } from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { readNominations } from '../sittings/votes.queries.ts';
import { storePlan } from './agenda.writes.ts';
import { type DraftFault, draftConstraints, type PlanTyped, planFaults } from './form.rules.ts';
import { findSlides } from './papers.queries.ts';
import { storeSlides } from './papers.writes.ts';
import { pieceSubject } from './queries.ts';
import { lockOwnDraft } from './sitting.actions.ts';

export interface CarriedItem {
  readonly item: Pick<
    ConvocationTables['council.item'],
    'id' | 'title_fr' | 'title_en' | 'object' | 'rapporteur' | 'subject' | 'matter_code'
  >;
  /** The note and the pieces as they were convened. */
  readonly note: string | null;
  readonly kind: Required<Pick<DraftItem, 'kind' | 'post' | 'posts'>>;
  readonly nature: ItemNature | null;
  /** The day the members first had the draft budget; null for any other item. */
  readonly budgetSentOn: string | null;
  readonly pieces: readonly Piece[];
}

/** Items of a convened sitting with the note and the pieces that were sent, in the order of its agenda. */
export async function carriedItems(db: ReadDb, itemIds: readonly string[]): Promise<CarriedItem[]> {
  const tables = db.withTables<ConvocationTables>();
  const rows = await tables
    .selectFrom('council.item as item')
    .innerJoin('council.convened_item as convened', 'convened.item_id', 'item.id')
    .innerJoin('council.draft_item as draft', 'draft.id', 'item.id')
    .innerJoin('council.convocation as convocation', 'convocation.sitting_id', 'item.sitting_id')
    .select(['item.kind', 'item.budget_sent_on', 'draft.nature', 'convocation.sent_on'])
    .select(['item.id', 'item.title_fr', 'item.title_en', 'item.object', 'item.rapporteur'])
    .select(['item.subject', 'item.matter_code', 'convened.note'])
    .select(plainParts('convened', 'item.id').as('plain'))
    .where('item.id', 'in', itemIds)
    .orderBy('item.rank')
    .execute();
  const nominations = await readNominations(db.withTables<CouncilTables>(), itemIds);
  const carried: CarriedItem[] = [];
  for (const { note, plain, kind, nature, budget_sent_on, sent_on, ...item } of rows) {
    const listed = await tables
      .selectFrom('council.convened_piece')
      .select('piece_id')
      .where('item_id', '=', item.id)
      .orderBy('rank')
      .execute();
    const pieces: Piece[] = [];
    for (const one of listed) {
      const piece = await findPiece({ db }, one.piece_id);
      if (piece) pieces.push(piece);
    }
    const isBudget = kind === 'initial_budget';
    const { post = null, posts = 1 } = nominations.get(item.id) ?? {};
    carried.push({
      item,
      kind: { kind: isBudget ? 'deliberation' : kind, post, posts },
      note: note && asMarkdown(note, plain?.['text']),
      pieces,
      nature: isBudget ? 'initial_budget' : kind === 'deliberation' ? nature : null,
      budgetSentOn: isBudget ? (budget_sent_on ?? sent_on) : null,
    });
  }
  return carried;
}

/**
 * Writes items of an earlier sitting into a new draft, in their order, with the same words, note and pieces. `reference`
 * says of each which item it takes up (L2121-17 al. 2 CGCT): null, it is an item of its own that the draft may still change.
 */
export async function storeCarried(
  tx: Tx,
  sittingId: string,
  carried: readonly CarriedItem[],
  reference: (itemId: string) => string | null,
  at: Date,
): Promise<void> {
  const db = tx.withTables<ConvocationTables>();
  for (const [index, { item, note, pieces, kind, nature, budgetSentOn }] of carried.entries()) {
    const id = newId(at);
    await db
      .insertInto('council.draft_item')
      .values({
        id,
        sitting_id: sittingId,
        rank: index + 1,
        title_fr: item.title_fr,
        title_en: item.title_en,
        object: item.object,
        rapporteur: item.rapporteur,
        subject: item.subject,
        matter_code: item.matter_code,
        ...kind,
        nature,
        budget_sent_on: budgetSentOn,
        carried_from: reference(item.id),
      })
      .execute();
    if (note !== null)
      await db.insertInto('council.item_note').values({ item_id: id, version: 1, text: note, at }).execute();
    // It keeps its date, which tells whether it was written when drafts stayed private.
    await sql`insert into council.item_text
      select ${id}, 1, report, visas, recitals, articles, at from council.item_text
      where item_id = ${item.id} order by version desc limit 1`.execute(tx);
    await sql`insert into council.minutes_submission
      select ${id}, sitting_id, version, sha256 from council.minutes_submission where item_id = ${item.id}`.execute(
      tx,
    );
    await storeSlides(tx, id, await findSlides(tx, item.id));
    await carryKnownInterests(tx, { from: item.id, to: id }, at);
    for (const piece of pieces) {
      const { slot, filename, mediaType, bytes, sha256, addedBy } = piece;
      const file = { slot, filename, mediaType, bytes, sha256, addedBy };
      await addPiece(tx, { id: newId(at), subject: pieceSubject(id), at, ...file });
    }
  }
}

/** What a new draft takes from an earlier sitting. */
export interface TakenUp {
  /** The sitting without quorum that the new one follows; null: a convocation like any other. */
  readonly follows: string | null;
  /** The cancelled sitting that the new one takes the place of. */
  readonly replaces: string | null;
  readonly items: readonly ItemNow[];
  /** The items taken up as they were, which the second convocation decides without quorum. */
  readonly asTheyWere: (item: ItemNow) => boolean;
  readonly faults: readonly DraftFault[];
}

/** Begins a sitting from an earlier one of the same assembly: its items, notes and pieces, in a new draft. Answers its slug. */
export function draftFromSitting(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly plan: PlanTyped; readonly once: string },
  take: (sitting: SittingNow, draft: Draft) => TakenUp,
): Promise<Result<string, DraftFault>> {
  const at = ctx.now();
  const id = newId(at);
  return runAction(ctx, {
    allowed: those(convocationPermissions, 'sitting.prepare'),
    once: given.once,
    lock: (tx) => lockOwnDraft(tx, viewer, given.slug, at, 'sitting.prepare'),
    work: async (tx, { sitting, draft }): Promise<Result<string, DraftFault>> => {
      const { plan } = given;
      const taken = take(sitting, draft);
      const asked = { notice: plan.notice, day: civilDay(plan.plannedAt) };
      const follows = taken.follows === null ? 'nothing' : 'a_sitting';
      const faults = [...planFaults(asked, { follows, today: civilDay(at) }), ...taken.faults];
      if (faults.length > 0) return refuse(...faults);
      const assemblyId = draft.assembly.id;
      const slug = await storePlan(
        tx,
        { id, assemblyId, plan, follows: taken.follows, replaces: taken.replaces },
        at,
      );
      const carried = await carriedItems(
        tx,
        taken.items.map((item) => item.id),
      );
      const asTheyWere = new Set(taken.items.filter(taken.asTheyWere).map((item) => item.id));
      await storeCarried(tx, id, carried, (item) => (asTheyWere.has(item) ? item : null), at);
      return ok(slug);
    },
    events: { event: 'sitting.drafted', subject: `council/draft/${id}` },
    constraints: draftConstraints,
  });
}
