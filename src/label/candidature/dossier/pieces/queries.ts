import { deliberationsOf } from '#council/public.ts';
import { findPiece, type Piece } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { personName } from '#people/public.ts';
import type { CallPiece } from '../../../model/call-content.rules.ts';
import {
  annexSlot,
  blankInForce,
  type PieceBlank,
  type SlotState,
  slotState,
  voteSlot,
} from '../../../model/completeness.rules.ts';
import type { LabelTables, SupportTables } from '../../../model/tables.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { listWaivers, type Waiver } from '../../candidatures/waivers.queries.ts';
import { mayReadPiece } from './piece-reader.rules.ts';
import { piecesWithVotes } from './with-votes.queries.ts';

/** A piece with who added it and who withdrew it, by name: null when the name was erased or the author is unknown. */
export interface NamedPiece {
  readonly piece: Piece;
  /** A council published it, so the team cannot withdraw it. */
  readonly isExtract: boolean;
  readonly addedBy: string | null;
  readonly withdrawnBy: string | null;
}

export interface FileSlot {
  readonly call: CallPiece;
  readonly state: SlotState;
  /** It is empty, and a council of this site has adopted its vote. */
  readonly awaitsExtract: boolean;
  readonly waiver: Waiver | null;
  /** In force only. */
  readonly pieces: readonly NamedPiece[];
  readonly blank: (PieceBlank & { readonly by: string | null }) | null;
}

/** The pieces of a file as its team sees them: one row per slot of the call, then annexes, then what was withdrawn. */
export interface FilePieces {
  readonly slots: readonly FileSlot[];
  readonly annexes: readonly NamedPiece[];
  readonly withdrawn: readonly NamedPiece[];
}

export async function filePieces(ctx: Pick<Ctx, 'db'>, candidature: Candidature): Promise<FilePieces> {
  const pieces = await piecesWithVotes(ctx, candidature.id);
  const blanks = await ctx.db
    .withTables<SupportTables>()
    .selectFrom('label.piece_blank')
    .select(['slot', 'reason', 'at', 'person_id as personId'])
    .where('candidature_id', '=', candidature.id)
    .orderBy('at')
    .execute();
  const waivers = await listWaivers(ctx, candidature.id);
  const authors = pieces.flatMap((one) => [one.addedBy, one.withdrawal?.by ?? '']).map(personId);
  const names = await personName(ctx, [...authors, ...blanks.map((one) => one.personId)]);
  const named = (piece: Piece): NamedPiece => ({
    piece,
    isExtract: piece.subject !== `label/candidature/${candidature.id}`,
    addedBy: names.get(personId(piece.addedBy)) ?? null,
    withdrawnBy: piece.withdrawal === null ? null : (names.get(personId(piece.withdrawal.by)) ?? null),
  });
  const inForce = pieces.filter((piece) => piece.withdrawal === null);
  const votes = await deliberationsOf(ctx, `label/candidature/${candidature.id}`);
  const isVoted = votes.some(
    (one) =>
      one.outcome === 'adopted' &&
      (one.standing === 'real' || (one.standing === 'rehearsal' && candidature.standing === 'rehearsal')),
  );
  const asked = candidature.call.content.pieces;
  return {
    slots: asked.map((call) => {
      const own = inForce.filter((piece) => piece.slot === call.slot);
      const blank = blankInForce(call.slot, blanks);
      const author = blanks.findLast((one) => one.slot === call.slot)?.personId ?? '';
      return {
        call,
        state: slotState(own.length, blank),
        awaitsExtract: isVoted && own.length === 0 && call.slot === voteSlot({ pieces: asked }),
        waiver: waivers.find((one) => one.item === call.slot) ?? null,
        pieces: own.map(named),
        blank: blank && { ...blank, by: names.get(author) ?? null },
      };
    }),
    annexes: inForce
      .filter((piece) => piece.slot === annexSlot || !asked.some((call) => call.slot === piece.slot))
      .map(named),
    withdrawn: pieces.filter((piece) => piece.withdrawal !== null).map(named),
  };
}

function personId(author: string): string {
  return author.startsWith('person/') ? author.slice('person/'.length) : '';
}

/** The piece at this address for this reader of the candidature; null when it is not there, or not for them. */
export async function readablePiece(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  pieceId: string,
  reader: 'team' | 'examiner' | 'other',
): Promise<Piece | null> {
  const piece = await findPiece(ctx, pieceId);
  if (!piece) return null;
  const deposits = await ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.deposit')
    .select('pieces')
    .where('candidature_id', '=', candidatureId)
    .execute();
  const filed = deposits.some((deposit) => deposit.pieces.some((one) => one.id === piece.id));
  if (!filed && !(await piecesWithVotes(ctx, candidatureId)).some((one) => one.id === piece.id)) return null;
  const withdrawn = piece.withdrawal !== null;
  return mayReadPiece({ reader, withdrawn: withdrawn ? 'yes' : 'no', filed: filed ? 'yes' : 'no' })
    ? piece
    : null;
}

/** The file that shows a delivery of this label, or null: no other piece of a candidature is reached this way. */
export async function shownPiece(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  pieceId: string,
): Promise<Piece | null> {
  const piece = await findPiece(ctx, pieceId);
  const isShown = piece?.subject === `label/follow-up/${candidatureId}` && piece.withdrawal === null;
  return isShown ? piece : null;
}
