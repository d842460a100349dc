import { findPiece, pieceStream } from '#evidence/public.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { isKeptFrom } from '../assemblies/closed-doors.rules.ts';
import { type ItemNow, type SittingNow, seatOf } from '../model/sitting.rules.ts';
import { followedSittingOf, rankOf } from '../sittings/request.page.ts';
import { findConvocation } from './queries.ts';

/** GET /conseil/seances/:slug/ordre-du-jour.json: byte for byte what the fingerprint of the convocation was taken of. */
export const showFrozenAgenda: Screen = async (visit) => {
  const sitting = await followedSittingOf(visit);
  if (sitting.items.some((item) => isKeptFromReader(visit, sitting, item))) throw new Stop('NOT_FOUND');
  const { agenda } = found(await findConvocation(visit.ctx, sitting.id));
  return new Response(agenda, {
    headers: { 'content-type': 'application/json; charset=utf-8', 'access-control-allow-origin': '*' },
  });
};

/** GET /conseil/seances/:slug/points/:rank/pieces/:id: a piece as it was convened, to save. */
export const downloadConvenedPiece: Screen = async (visit) => {
  const sitting = await followedSittingOf(visit);
  const convocation = found(await findConvocation(visit.ctx, sitting.id));
  const item = found(sitting.items.find((one) => one.rank === rankOf(visit)));
  if (isKeptFromReader(visit, sitting, item)) throw new Stop('NOT_FOUND');
  const frozen = convocation.items.get(item.id)?.pieces.find((one) => one.id === visit.params['id']);
  return found(await pieceStream(visit.ctx, found(await findPiece(visit.ctx, found(frozen).id))));
};

export function isKeptFromReader(visit: Visit, sitting: SittingNow, item: ItemNow): boolean {
  return isKeptFrom(sitting, item, seatOf(sitting, visit.viewer.personId)?.id ?? null);
}
