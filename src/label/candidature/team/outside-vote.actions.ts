import { type OutsideVote, outsideVotes, type PastObjection, readOutsideVote } from '#council/public.ts';
import { storeOutsideVote } from '#council/writes.ts';
import { findPiece, type Piece, piecesOf } from '#evidence/public.ts';
import { addPiece, type NewPiece, withdrawPiece } from '#evidence/writes.ts';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { supportPermissions } from '../../core/permissions.ts';
import { annexSlot, voteSlot } from '../../model/completeness.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { holdCandidature } from '../candidatures/locks.queries.ts';

type SignedFile = Pick<NewPiece, 'filename' | 'mediaType' | 'bytes' | 'sha256'>;
type Done = Result<null, PastObjection | Repeated>;

/** What changes in a vote; the rest stays. A new one has no `id`, and both `content` and `file`. */
interface Change {
  readonly candidatureId: string;
  readonly id: string | null;
  readonly once: string;
  readonly state?: OutsideVote['state'];
  readonly content?: OutsideVote['content'];
  readonly file?: SignedFile;
}

/** Records the vote of a council that does not use Totem, or corrects it. */
export async function saveOutsideVote(
  ctx: Ctx,
  viewer: Viewer,
  target: Pick<Change, 'candidatureId' | 'id'>,
  { form, files: [upload], once }: Sent,
): Promise<Done> {
  const read = readOutsideVote(form, civilDay(ctx.now()));
  const lacking: PastObjection[] = upload || target.id ? [] : [{ field: 'files', code: 'REQUIRED' }];
  if (!read.ok || lacking.length > 0) return refuse(...(read.ok ? [] : read.refusals), ...lacking);
  if (upload) await ctx.files.put(upload.sha256, await upload.open(), mediaTypes.pdf);
  const file = upload && {
    filename: upload.name,
    mediaType: mediaTypes.pdf,
    bytes: upload.size,
    sha256: upload.sha256,
  };
  return changeOutsideVote(ctx, viewer, { ...target, once, content: read.value, ...(file && { file }) });
}

/** While the dossier can change, its documents follow: the signed PDF is among them as long as the vote is in force. */
export function changeOutsideVote(ctx: Ctx, viewer: Viewer, change: Change): Promise<Done> {
  const at = ctx.now();
  const id = change.id ?? newId(at);
  const subject = `label/candidature/${change.candidatureId}`;
  const by = `person/${viewer.personId}`;
  return runAction<null, PastObjection>(ctx, {
    allowed: those(supportPermissions, 'piece.manage'),
    once: change.once,
    work: async (tx) => {
      const held = await holdCandidature(tx, change.candidatureId);
      const before = (await outsideVotes({ db: tx }, 'subject', subject)).find((one) => one.id === id);
      const former = before?.pieceId ? await findPiece({ db: tx }, before.pieceId) : null;
      const state = change.state ?? before?.state ?? 'in_force';
      // A vote from another site has no PDF. It can be withdrawn as it is, and corrected only with one.
      if (before && !former && !change.file) {
        if (change.content) return refuse({ field: 'files', code: 'REQUIRED' });
        await storeOutsideVote(tx, { ...before, state, version: before.version + 1 }, at);
        return ok(null);
      }
      const file = found(change.file ?? former);
      const attach = async (owner: string, slot: string): Promise<string> => {
        const piece = { ...file, id: newId(at), subject: owner, slot, at, addedBy: by };
        await addPiece(tx, piece);
        return piece.id;
      };
      const pieceId =
        former && !change.file ? former.id : await attach(`council/outside-vote/${id}`, 'signed');
      const content = found(change.content ?? before?.content);
      await storeOutsideVote(
        tx,
        { id, version: (before?.version ?? 0) + 1, subject, state, content, pieceId },
        at,
      );
      if (!mayStillChange(held.state)) return ok(null);
      const wanted = state === 'in_force' ? file.sha256 : null;
      if (former && former.sha256 !== wanted)
        for (const copy of await copiesOf(tx, subject, former))
          await withdrawPiece(tx, { pieceId: copy.id, at, by });
      if (wanted && (await copiesOf(tx, subject, file)).length === 0)
        await attach(subject, voteSlot(held.content) ?? annexSlot);
      return ok(null);
    },
    events: {
      event: change.state === 'withdrawn' ? 'outside_vote.withdrawn' : 'outside_vote.saved',
      subject: `label/draft/${change.candidatureId}`,
      data: { vote: id },
    },
  });
}

async function copiesOf(tx: Tx, subject: string, { sha256 }: SignedFile): Promise<Piece[]> {
  return (await piecesOf({ db: tx }, subject)).filter(
    (one) => one.sha256 === sha256 && one.withdrawal === null,
  );
}
