import { runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { ShownPart } from '#kit/files/image-child.ts';
import type { ImageRefusal } from '#kit/files/images.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { storeImage } from '#kit/files/stored-image.ts';
import { hidden } from '#kit/http/route-line.ts';
import { labelPermissions } from '../../../core/permissions.ts';
import {
  type AnswerImage,
  type Cover,
  type DossierAsset,
  fileId,
  pictureSize,
} from '../../../model/rich-answer.rules.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import type { LabelTables } from '../../../model/tables.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { lockDraft } from '../draft.actions.ts';

const allowed = hidden(labelPermissions, 'candidature.edit');

/** A dossier has one cover and one branding, which a new one replaces. */
export async function storeAssets(
  tx: Tx,
  candidatureId: string,
  assets: readonly DossierAsset[],
): Promise<void> {
  const rows = assets.map(({ kind, content }) => ({
    candidature_id: candidatureId,
    kind,
    id: kind === 'image' || kind === 'block' ? content.id : kind,
    content: JSON.stringify(content),
  }));
  if (rows.length === 0) return;
  await tx
    .withTables<LabelTables>()
    .insertInto('label.dossier_asset')
    .values([...new Map(rows.map((row) => [`${row.kind} ${row.id}`, row])).values()])
    .onConflict((conflict) =>
      conflict
        .constraint('dossier_asset_once')
        .doUpdateSet(({ ref }) => ({ content: ref('excluded.content') })),
    )
    .execute();
}

/** Stores the bytes of a picture. No dossier has it yet. */
export async function storePicture(
  ctx: Ctx,
  { path }: Pick<IncomingFile, 'path'>,
  shown?: ShownPart,
): Promise<Result<AnswerImage, ImageRefusal>> {
  const stored = await storeImage(ctx.files, { path }, { ...pictureSize, shown });
  return stored.ok ? ok({ ...stored.value, id: fileId(stored.value) }) : stored;
}

/** Answers the id by which an answer can show it. */
export async function addPicture(
  ctx: Ctx,
  candidature: Candidature,
  file: IncomingFile,
): Promise<Result<string, ImageRefusal | 'DRAFT_CLOSED'>> {
  if (!mayStillChange(candidature.state)) return refuse('DRAFT_CLOSED');
  const image = await storePicture(ctx, file);
  if (!image.ok) return image;
  return runAction<string, never>(ctx, {
    allowed,
    once: null,
    events: { event: 'dossier_picture.added', subject: `label/draft/${candidature.id}` },
    work: async (tx) => {
      await lockDraft(tx, candidature.id);
      await storeAssets(tx, candidature.id, [{ kind: 'image', content: image.value }]);
      return ok(image.value.id);
    },
  });
}

/** Null removes it. */
export async function saveCover(
  ctx: Ctx,
  { id, state }: Pick<Candidature, 'id' | 'state'>,
  cover: Cover | null,
): Promise<Result<null, 'DRAFT_CLOSED'>> {
  if (!mayStillChange(state)) return refuse('DRAFT_CLOSED');
  return runAction<null, never>(ctx, {
    allowed,
    once: null,
    events: { event: 'dossier_cover.saved', subject: `label/draft/${id}` },
    work: async (tx) => {
      await lockDraft(tx, id);
      if (cover) await storeAssets(tx, id, [{ kind: 'cover', content: cover }]);
      else
        await tx
          .withTables<LabelTables>()
          .deleteFrom('label.dossier_asset')
          .where('candidature_id', '=', id)
          .where('kind', '=', 'cover')
          .execute();
      return ok(null);
    },
  });
}
