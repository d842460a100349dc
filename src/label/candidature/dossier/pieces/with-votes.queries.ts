import { sql } from 'kysely';
import { deliberationsOf, readPublishedExtract } from '#council/public.ts';
import { type Piece, piecesOf } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { CallContent } from '../../../model/call-content.rules.ts';
import { annexSlot, voteSlot } from '../../../model/completeness.rules.ts';

/** A dossier's documents, withdrawn ones included, then the extracts that a council of this site published of its votes for it. */
export async function piecesWithVotes(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<Piece[]> {
  const subject = `label/candidature/${candidatureId}`;
  const pieces = await piecesOf(ctx, subject);
  const votes = (await deliberationsOf(ctx, subject)).filter((one) => one.outcome === 'adopted');
  if (votes.length === 0) return pieces;
  const { rows } = await sql<Pick<CallContent, 'pieces'> & { standing: string }>`
    select c.standing, e.content -> 'pieces' as pieces
    from label.candidature as c join label.edition as e on e.id = c.edition_id where c.id = ${candidatureId}`.execute(
    ctx.db,
  );
  const [dossier] = rows;
  if (!dossier) return pieces;
  const slot = voteSlot(dossier) ?? annexSlot;
  const uploaded = new Set(
    pieces
      .filter((one) => (slot === annexSlot || one.slot === slot) && !one.withdrawal)
      .map((one) => one.sha256),
  );
  for (const { id, standing, corrections } of votes) {
    if (standing === 'rehearsal' && dossier.standing !== 'rehearsal') continue;
    const corrected = corrections?.at(-1);
    const extract =
      (corrected && (await readPublishedExtract(ctx, id, 'fr', corrected.number))) ??
      (await readPublishedExtract(ctx, id, 'fr'));
    if (extract && !uploaded.has(extract.sha256)) pieces.push({ ...extract, slot });
  }
  return pieces;
}
