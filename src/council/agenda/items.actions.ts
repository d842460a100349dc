import { sql } from 'kysely';
import { addPiece, withdrawPiece } from '#evidence/writes.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { found } from '#kit/http/stop.ts';
import type { ConvocationTables } from '../model/convocation.tables.ts';
import { noteOf } from '../model/draft.rules.ts';
import { type DraftFault, draftKindOf, type ItemTyped } from './form.rules.ts';
import { pieceSubject } from './queries.ts';
import { changeDraft } from './sitting.actions.ts';

/** Adds an item at the end of the agenda, or rewrites one, while the sitting is prepared. Answers the item's id. */
export function saveDraftItem(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly slug: string;
    /** Null: a new item. */
    readonly itemId: string | null;
    readonly item: ItemTyped;
    readonly once: string;
  },
): Promise<Result<string, DraftFault>> {
  const event = given.itemId === null ? 'draft_item.added' : 'draft_item.edited';
  const data = (item: string) => ({ item });
  return changeDraft<string>(ctx, viewer, { ...given, event, data }, async (tx, draft, at) => {
    const db = tx.withTables<ConvocationTables>();
    const { titleFr, titleEn, object, rapporteur, subject, matterCode, budgetSentOn } = given.item;
    const stored = draft.items.find((one) => one.id === given.itemId);
    const kind = draftKindOf(given.item, stored ?? {}, draft.assembly.profile);
    if (!kind.ok) return kind;
    if (budgetSentOn && kind.value.nature !== 'initial_budget')
      return refuse<DraftFault>({ field: 'budgetSentOn', code: 'BUDGET_ONLY' });
    if (budgetSentOn && budgetSentOn > civilDay(at))
      return refuse<DraftFault>({ field: 'budgetSentOn', code: 'BUDGET_SENT_LATER' });
    const values = {
      title_fr: titleFr,
      title_en: titleEn,
      object,
      rapporteur,
      subject,
      matter_code: matterCode,
      ...kind.value,
      budget_sent_on: budgetSentOn,
    };
    if (given.itemId === null) {
      const id = newId(at);
      const rank = draft.items.length + 1;
      await db
        .insertInto('council.draft_item')
        .values({ id, sitting_id: draft.id, rank, carried_from: null, ...values })
        .execute();
      const { note } = given.item;
      if (note)
        await db
          .insertInto('council.item_note')
          .values({ item_id: id, version: 1, text: note, at })
          .execute();
      return ok(id);
    }
    const { id } = found(stored);
    await db.updateTable('council.draft_item').set(values).where('id', '=', id).execute();
    return ok(id);
  });
}

export interface OneItem {
  readonly slug: string;
  readonly itemId: string;
  readonly once: string;
}

/** Moves an item one place up or down; at the end of the list it stays where it is. */
export function moveDraftItem(
  ctx: Ctx,
  viewer: Viewer,
  given: OneItem & { readonly way: 'up' | 'down' },
): Promise<Result<null, DraftFault>> {
  const data = () => ({ item: given.itemId, way: given.way });
  return changeDraft<null>(ctx, viewer, { ...given, event: 'draft_item.moved', data }, async (tx, draft) => {
    const index = draft.items.findIndex((one) => one.id === given.itemId);
    const moved = found(draft.items[index]);
    const other = draft.items[index + (given.way === 'up' ? -1 : 1)];
    if (!other) return ok(null);
    // One statement: the constraint on ranks is judged once both have their new one.
    await tx
      .withTables<ConvocationTables>()
      .updateTable('council.draft_item')
      .set({
        rank: sql<number>`case id when ${moved.id}::uuid then ${other.rank}::int else ${moved.rank}::int end`,
      })
      .where('id', 'in', [moved.id, other.id])
      .execute();
    return ok(null);
  });
}

/** Takes an item off the agenda being prepared: a record, and those below move up. Its notes and pieces stay known. */
export function removeDraftItem(ctx: Ctx, viewer: Viewer, given: OneItem): Promise<Result<null, DraftFault>> {
  const data = () => ({ item: given.itemId });
  return changeDraft<null>(
    ctx,
    viewer,
    { ...given, event: 'draft_item.removed', data },
    async (tx, draft, at) => {
      const { id, rank } = found(draft.items.find((one) => one.id === given.itemId));
      const db = tx.withTables<ConvocationTables>();
      await db.insertInto('council.draft_removal').values({ item_id: id, at }).execute();
      await db.updateTable('council.draft_item').set({ rank: null }).where('id', '=', id).execute();
      await db
        .updateTable('council.draft_item')
        .set((set) => ({ rank: set('rank', '-', 1) }))
        .where('sitting_id', '=', draft.id)
        .where('rank', '>', rank)
        .execute();
      return ok(null);
    },
  );
}

/**
 * Writes the explanatory note of an item (L2121-12 CGCT), as a new version: the earlier ones stay. `basedOn` is the version
 * the writer had before their eyes; somebody else's in between is not written over. Answers the version.
 */
export function writeNote(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly slug: string;
    readonly itemId: string;
    readonly text: string;
    readonly basedOn: number;
    readonly once: string;
  },
): Promise<Result<number, DraftFault>> {
  const data = (version: number) => ({ item: given.itemId, version });
  return changeDraft<number>(
    ctx,
    viewer,
    { ...given, event: 'note.written', data },
    async (tx, draft, at) => {
      const item = found(draft.items.find((one) => one.id === given.itemId));
      const last = noteOf(item);
      if ((last?.version ?? 0) !== given.basedOn)
        return refuse<DraftFault>({ field: 'text', code: 'NOTE_CHANGED_MEANWHILE' });
      if (last?.text === given.text) return ok(last.version);
      const version = given.basedOn + 1;
      await tx
        .withTables<ConvocationTables>()
        .insertInto('council.item_note')
        .values({ item_id: item.id, version, text: given.text, at })
        .execute();
      return ok(version);
    },
  );
}

/**
 * Joins a file, received and checked, to an item of the draft. The bytes are kept before the row is written, so that no
 * row ever lacks its file. Answers the piece's id.
 */
export async function attachItemPiece(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly slug: string;
    readonly itemId: string;
    readonly file: IncomingFile;
    readonly once: string;
  },
): Promise<Result<string, DraftFault>> {
  const { file } = given;
  const mediaType = mediaTypes[file.type];
  await ctx.files.put(file.sha256, await file.open(), mediaType);
  const data = (piece: string) => ({ item: given.itemId, piece, sha256: file.sha256 });
  return changeDraft<string>(ctx, viewer, { ...given, event: 'piece.added', data }, async (tx, draft, at) => {
    const item = found(draft.items.find((one) => one.id === given.itemId));
    const id = newId(at);
    await addPiece(tx, {
      id,
      subject: pieceSubject(item.id),
      slot: 'piece',
      filename: file.name,
      mediaType,
      bytes: file.size,
      sha256: file.sha256,
      at,
      addedBy: `person/${viewer.personId}`,
    });
    return ok(id);
  });
}

/** Withdraws a piece from the item being prepared: a record, not a deletion. */
export function withdrawItemPiece(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly slug: string;
    readonly itemId: string;
    readonly pieceId: string;
    readonly once: string;
  },
): Promise<Result<null, DraftFault>> {
  const data = () => ({ item: given.itemId, piece: given.pieceId });
  return changeDraft<null>(
    ctx,
    viewer,
    { ...given, event: 'piece.withdrawn', data },
    async (tx, draft, at) => {
      const item = found(draft.items.find((one) => one.id === given.itemId));
      const piece = found(item.pieces.find((one) => one.id === given.pieceId));
      await withdrawPiece(tx, { pieceId: piece.id, at, by: `person/${viewer.personId}` });
      return ok(null);
    },
  );
}
