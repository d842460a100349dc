import { findPiece, piecesOf } from '#evidence/public.ts';
import { pieceWithdrawnOnce, withdrawPiece } from '#evidence/writes.ts';
import { attachFiles, storeFiles } from '#intake/writes.ts';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { candidatureFor, signature, supportPermissions } from '../../../core/permissions.ts';
import { annexSlot, pieceSlots } from '../../../model/completeness.rules.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import type { SupportTables } from '../../../model/tables.ts';
import { holdCandidature } from '../../candidatures/locks.queries.ts';

export type AttachPieceRefusal = 'SLOT_UNKNOWN' | 'FILE_CLOSED';

/**
 * Attaches a file that was received and checked to a slot of the candidature, or to its free annexes. The bytes are kept
 * before the row is written, so that no row ever lacks its file; the same file twice is kept once.
 */
export async function attachPiece(
  ctx: Ctx,
  viewer: Viewer,
  input: { slug: string | undefined; slot: string; file: IncomingFile; once: string },
): Promise<Result<{ pieceId: string }, AttachPieceRefusal | Repeated>> {
  const candidature = await candidatureFor(ctx, viewer, 'piece.manage', input.slug);
  const { file, slot } = input;
  const at = ctx.now();
  await storeFiles(ctx, [file]);
  return runAction<{ pieceId: string }, AttachPieceRefusal>(ctx, {
    allowed: those(supportPermissions, 'piece.manage'),
    once: input.once,
    events: ({ pieceId }) => ({
      event: 'piece.added',
      subject: `label/draft/${candidature.id}`,
      data: { piece: pieceId, slot, sha256: file.sha256 },
    }),
    work: async (tx) => {
      const held = await holdCandidature(tx, candidature.id);
      if (!mayStillChange(held.state)) return refuse('FILE_CLOSED');
      if (!pieceSlots(held.content).includes(slot)) return refuse('SLOT_UNKNOWN');
      const [pieceId] = await attachFiles(tx, [file], {
        subject: `label/candidature/${candidature.id}`,
        slot,
        at,
        addedBy: `person/${signature(viewer, at).person_id}`,
      });
      return ok({ pieceId: present(pieceId, 'one file was attached') });
    },
  });
}

export type ExplainPieceBlankRefusal =
  'REASON_REQUIRED' | 'REASON_TOO_LONG' | 'SLOT_UNKNOWN' | 'SLOT_FILLED' | 'FILE_CLOSED';

/** Says why a required piece is not there (LBL-07, F1.10). A later reason is added beside the earlier one. */
export async function explainPieceBlank(
  ctx: Ctx,
  viewer: Viewer,
  input: { slug: string | undefined; slot: string; reason: string; once: string },
): Promise<Result<null, ExplainPieceBlankRefusal | Repeated>> {
  const candidature = await candidatureFor(ctx, viewer, 'piece.manage', input.slug);
  const reason = input.reason.trim();
  if (reason.length < 3) return refuse('REASON_REQUIRED');
  if (reason.length > 2000) return refuse('REASON_TOO_LONG');
  const { slot } = input;
  const at = ctx.now();
  const subject = `label/candidature/${candidature.id}`;
  const pieces = await piecesOf(ctx, subject);
  const event = {
    event: 'piece.blank_explained',
    subject: `label/draft/${candidature.id}`,
    data: { slot },
  };
  return runAction<null, ExplainPieceBlankRefusal>(ctx, {
    allowed: those(supportPermissions, 'piece.manage'),
    once: input.once,
    events: event,
    work: async (tx) => {
      const held = await holdCandidature(tx, candidature.id);
      if (!mayStillChange(held.state)) return refuse('FILE_CLOSED');
      if (slot === annexSlot || !pieceSlots(held.content).includes(slot)) return refuse('SLOT_UNKNOWN');
      // A piece added between this look and now simply wins: a reason beside a piece harms nothing.
      if (pieces.some((piece) => piece.slot === slot && piece.withdrawal === null))
        return refuse('SLOT_FILLED');
      await tx
        .withTables<SupportTables>()
        .insertInto('label.piece_blank')
        .values({ id: newId(at), candidature_id: candidature.id, slot, reason, ...signature(viewer, at) })
        .execute();
      return ok(null);
    },
  });
}

export type TakePieceBackRefusal = 'FILE_CLOSED' | 'ALREADY_WITHDRAWN';

/** Withdraws a piece from the file to come: a record, not a deletion. A deposit that froze it keeps it. */
export async function takePieceBack(
  ctx: Ctx,
  viewer: Viewer,
  input: { slug: string | undefined; pieceId: string },
): Promise<Result<null, TakePieceBackRefusal>> {
  const candidature = await candidatureFor(ctx, viewer, 'piece.manage', input.slug);
  const piece = await findPiece(ctx, input.pieceId);
  // A piece of another candidature is as unknown as one that never was.
  if (piece?.subject !== `label/candidature/${candidature.id}`) throw new Stop('NOT_FOUND');
  const event = {
    event: 'piece.withdrawn',
    subject: `label/draft/${candidature.id}`,
    data: { piece: piece.id, slot: piece.slot },
  };
  return runAction<null, TakePieceBackRefusal>(ctx, {
    allowed: those(supportPermissions, 'piece.manage'),
    once: null,
    events: event,
    work: async (tx) => {
      const held = await holdCandidature(tx, candidature.id);
      if (!mayStillChange(held.state)) return refuse('FILE_CLOSED');
      const { at, person_id } = signature(viewer, ctx.now());
      await withdrawPiece(tx, { pieceId: piece.id, at, by: `person/${person_id}` });
      return ok(null);
    },
    constraints: { [pieceWithdrawnOnce]: 'ALREADY_WITHDRAWN' },
  });
}
