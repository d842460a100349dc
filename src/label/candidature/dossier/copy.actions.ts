import { piecesOf } from '#evidence/public.ts';
import { addPiece } from '#evidence/writes.ts';
import { newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import { pieceSlots } from '../../model/completeness.rules.ts';
import type { DossierAsset } from '../../model/rich-answer.rules.ts';
import type { CandidatureTables, LabelTables } from '../../model/tables.ts';
import { readDraft } from './draft.queries.ts';
import { storeAssets } from './embeds/actions.ts';
import { readAssets } from './embeds/queries.ts';
import { findGovernance } from './governance/queries.ts';

/** The first page that came with an import describes the earlier dossier, and nobody could change it. */
function withoutFirstPage(asset: DossierAsset): DossierAsset {
  if (asset.kind !== 'branding') return asset;
  const { overview, ...content } = asset.content;
  return { ...asset, content };
}

/**
 * Fills a new draft with what another one says and the new call still asks: answers, figures with their blanks, pieces, steering body.
 * A piece is referred to by its print: its bytes are kept once.
 * Everything is to be read again, so no answer is marked ready. Answers how many were copied.
 */
export async function copyDraft(
  ctx: Ctx,
  tx: Tx,
  copy: { readonly from: string; readonly to: string; readonly content: CallContent; readonly by: string },
): Promise<number> {
  const { from, to, content, by } = copy;
  const at = ctx.now();
  const held: Ctx = { ...ctx, db: readOnly(tx) };
  const draft = await readDraft(held, from);
  const db = tx.withTables<LabelTables & CandidatureTables>();
  const edited = { candidature_id: to, version: 1, edited_by: by, edited_at: at };
  const questions = content.criteria.flatMap((one) => one.questions.map(({ key }) => key));
  const answers = draft.answers
    .filter((one) => questions.includes(one.question))
    .map(({ question, text, syntax, blankReason }) => ({
      ...{ ...edited, question, text, blank_reason: blankReason, readiness: 'in_progress' as const },
      syntax: syntax ?? null,
    }));
  if (answers.length > 0) {
    await db.insertInto('label.answer').values(answers).execute();
    await db.insertInto('label.answer_revision').values(answers).execute();
  }
  await storeAssets(tx, to, (await readAssets(held, from)).map(withoutFirstPage));
  const indicators = content.indicators.map((one) => one.key);
  const figures = draft.figures
    .filter((one) => indicators.includes(one.indicator))
    .map(({ indicator, figureId, blankReason }) => ({
      ...{ ...edited, indicator, figure_id: figureId, blank_reason: blankReason },
    }));
  if (figures.length > 0) await db.insertInto('label.figure_choice').values(figures).execute();
  const pieces = (await piecesOf(held, `label/candidature/${from}`)).filter(
    (one) => one.withdrawal === null && pieceSlots(content).includes(one.slot),
  );
  for (const { slot, filename, mediaType, bytes, sha256 } of pieces) {
    const subject = `label/candidature/${to}`;
    const addedBy = `person/${by}`;
    await addPiece(tx, { id: newId(at), subject, slot, filename, mediaType, bytes, sha256, at, addedBy });
  }
  const body = await findGovernance(held, from);
  if (body)
    await db
      .insertInto('label.governance')
      .values({ ...edited, content: JSON.stringify(body.content) })
      .execute();
  return (body ? 1 : 0) + answers.length + figures.length + pieces.length;
}
