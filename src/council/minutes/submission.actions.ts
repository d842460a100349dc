import { addPiece, withdrawPiece } from '#evidence/writes.ts';
import { inLang } from '#kit/base/i18n.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import type { DraftFault } from '../agenda/form.rules.ts';
import { pieceSubject } from '../agenda/queries.ts';
import { changeDraft } from '../agenda/sitting.actions.ts';
import type { ConvocationTables } from '../model/convocation.tables.ts';
import type { RecordTables } from '../model/deliberation.tables.ts';
import type { Draft } from '../model/draft.rules.ts';
import { submissionWords } from './submission.messages.ts';
import { readWaitingMinutes, type WaitingMinutes } from './submission.queries.ts';

/** « Fonctionnement des assemblées », in the ACTES classification. */
const matterCode = '5.2';

export interface Submission {
  /** The sitting being prepared. */
  readonly slug: string;
  /** The sitting whose minutes are submitted. */
  readonly sittingId: string;
  readonly version: number;
  readonly pdf: Uint8Array;
  readonly once: string;
}

/**
 * Puts settled minutes at the head of an agenda, with their PDF (L2121-15 CGCT). Where an earlier version is there
 * already, this one replaces its file.
 */
export async function submitMinutes(
  ctx: Ctx,
  viewer: Viewer,
  given: Submission,
): Promise<Result<string, DraftFault>> {
  const { sittingId, version, pdf } = given;
  const file = { sha256: sha256(pdf), bytes: pdf.byteLength, mediaType: mediaTypes.pdf };
  await ctx.files.put(file.sha256, pdf, file.mediaType);
  const data = (item: string) => ({ item, minutes: sittingId, version, sha256: file.sha256 });
  return changeDraft<string>(
    ctx,
    viewer,
    { ...given, event: 'minutes.submitted', data },
    async (tx, draft, at) => {
      const all = await readWaitingMinutes(tx, draft);
      const waiting = all.find((one) => one.id === sittingId);
      if (!waiting || (waiting.submitted ?? 0) >= version)
        return refuse<DraftFault>({ field: null, code: 'ALREADY_DONE' });
      const by = `person/${viewer.personId}`;
      const item = draft.items.find((one) => one.id === waiting.itemId);
      for (const piece of item?.pieces ?? [])
        if (piece.sha256 === waiting.sha256) await withdrawPiece(tx, { pieceId: piece.id, at, by });
      const rank = all.filter((one) => one.itemId !== null && one.heldAt < waiting.heldAt).length + 1;
      const itemId = item?.id ?? (await insertItem(tx, draft, waiting, rank, at));
      const filename = `proces-verbal-${civilDay(waiting.heldAt)}-v${version}.pdf`;
      await addPiece(tx, {
        id: newId(at),
        subject: pieceSubject(itemId),
        slot: 'piece',
        filename,
        ...file,
        at,
        addedBy: by,
      });
      await tx
        .withTables<RecordTables>()
        .insertInto('council.minutes_submission')
        .values({ item_id: itemId, sitting_id: sittingId, version, sha256: file.sha256 })
        .execute();
      return ok(itemId);
    },
  );
}

async function insertItem(
  tx: Tx,
  draft: Draft,
  { heldAt }: WaitingMinutes,
  rank: number,
  at: Date,
): Promise<string> {
  const db = tx.withTables<ConvocationTables>();
  const w = inLang(submissionWords, 'fr');
  const day = formatDay(heldAt, 'fr');
  const id = newId(at);
  await db
    .updateTable('council.draft_item')
    .set((set) => ({ rank: set('rank', '+', 1) }))
    .where('sitting_id', '=', draft.id)
    .where('rank', '>=', rank)
    .execute();
  await db
    .insertInto('council.draft_item')
    .values({
      id,
      sitting_id: draft.id,
      rank,
      title_fr: w.title(day),
      title_en: submissionWords.title.en(formatDay(heldAt, 'en')),
      object: w.title(day),
      rapporteur: null,
      subject: null,
      matter_code: matterCode,
      carried_from: null,
    })
    .execute();
  await db
    .insertInto('council.item_note')
    .values({ item_id: id, version: 1, text: w.note(day), at })
    .execute();
  await tx
    .withTables<RecordTables>()
    .insertInto('council.item_text')
    .values({
      item_id: id,
      version: 1,
      report: '',
      visas: w.visa,
      recitals: '',
      articles: w.article(day),
      at,
    })
    .execute();
  return id;
}
