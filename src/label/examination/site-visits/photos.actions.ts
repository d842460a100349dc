import { pieceWithdrawnOnce, withdrawPiece } from '#evidence/writes.ts';
import { attachFiles, storeFiles } from '#intake/writes.ts';
import type { Repeated } from '#journal/action.ts';
import { runAction } from '#journal/action.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { found } from '#kit/http/stop.ts';
import { fileOnDesk } from '../../candidature/candidatures/progress.queries.ts';
import { signature } from '../../core/permissions.ts';
import type { VisitTables } from '../../model/examination.tables.ts';
import { instructionKeep } from '../examination/permissions.ts';
import { type PhotoDraft, stillAhead } from './planning.rules.ts';
import { photoSubject } from './queries.ts';
import { holdVisit } from './storage.actions.ts';

export type AddPhotoRefusal = 'VISIT_AHEAD' | 'REPORT_SENT' | 'TAKEN_LATER';

/** Adds a photograph that was received and checked, with its day and caption. Its bytes are kept before the row is written. */
export async function addVisitPhoto(
  ctx: Ctx,
  viewer: Viewer,
  input: { slug: string; visitId: string; file: IncomingFile; photo: PhotoDraft; once: string },
): Promise<Result<string, AddPhotoRefusal | Repeated>> {
  const { id, slug } = found(await fileOnDesk(ctx, input.slug));
  const { visitId, file, photo } = input;
  const at = ctx.now();
  await storeFiles(ctx, [file]);
  return runAction<string, AddPhotoRefusal>(ctx, {
    allowed: instructionKeep,
    once: input.once,
    events: (piece) => ({
      event: 'visit.pictured',
      subject: `label/visit/${visitId}`,
      data: { piece, sha256: file.sha256 },
    }),
    work: async (tx) => {
      const { visit } = await holdVisit(ctx, tx, { id, slug }, visitId);
      const refusals: AddPhotoRefusal[] = [];
      if (visit.state !== 'planned') refusals.push('REPORT_SENT');
      else if (stillAhead(civilDay(visit.plan.startsAt), civilDay(at))) refusals.push('VISIT_AHEAD');
      if (photo.takenOn > civilDay(at)) refusals.push('TAKEN_LATER');
      if (refusals.length > 0) return refuse(...refusals);
      const [attached] = await attachFiles(tx, [file], {
        subject: photoSubject(visitId),
        slot: 'photo',
        at,
        addedBy: `person/${signature(viewer, at).person_id}`,
      });
      const pieceId = present(attached, 'one file was attached');
      await tx
        .withTables<VisitTables>()
        .insertInto('label.site_visit_photo')
        .values({
          piece_id: pieceId,
          visit_id: visitId,
          taken_on: photo.takenOn,
          caption_fr: photo.caption.fr,
          caption_en: photo.caption.en,
        })
        .execute();
      return ok(pieceId);
    },
  });
}

/** Takes a photograph out of a report that nobody has received yet; its fingerprint stays known. */
export async function withdrawVisitPhoto(
  ctx: Ctx,
  viewer: Viewer,
  input: { slug: string; visitId: string; photoId: string },
): Promise<Result<null, 'REPORT_SENT' | 'ALREADY_DONE'>> {
  const { id, slug } = found(await fileOnDesk(ctx, input.slug));
  const { visitId, photoId } = input;
  const at = ctx.now();
  const event = { event: 'visit.unpictured', subject: `label/visit/${visitId}`, data: { piece: photoId } };
  return runAction<null, 'REPORT_SENT' | 'ALREADY_DONE'>(ctx, {
    allowed: instructionKeep,
    once: null,
    events: event,
    work: async (tx) => {
      const { visit } = await holdVisit(ctx, tx, { id, slug }, visitId);
      if (visit.state !== 'planned') return refuse('REPORT_SENT');
      found(visit.photos.find((one) => one.id === photoId) ?? null);
      await withdrawPiece(tx, { pieceId: photoId, at, by: `person/${signature(viewer, at).person_id}` });
      return ok(null);
    },
    constraints: { [pieceWithdrawnOnce]: 'ALREADY_DONE' },
  });
}
