import { listRequests } from '#intake/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { findTerritory, perimeterText } from '#register/public.ts';
import type { CandidatureState } from '../../model/candidature-states.rules.ts';
import { labelRequests } from '../../model/request-life.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import type { CandidatureTables } from '../../model/tables.ts';
import { listDeposits } from './deposits.queries.ts';

/** A team corrects what it gave at the opening until its first submission, and later while the office has a request open. */
export async function mayCorrectOpening(
  ctx: Pick<Ctx, 'db'>,
  { id, state }: { readonly id: string; readonly state: CandidatureState },
): Promise<boolean> {
  if ((await listDeposits(ctx, id)).length === 0) return true;
  if (!mayStillChange(state)) return false;
  return (
    state === 'to_complete' ||
    (await listRequests(ctx, labelRequests, id)).some((one) => one.state !== 'resolved')
  );
}

export async function territoryCodes(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<string[]> {
  const rows = await ctx.db
    .withTables<CandidatureTables>()
    .selectFrom('label.standing_territory')
    .select('code')
    .where('candidature_id', '=', candidatureId)
    .orderBy('code')
    .execute();
  return rows.map((one) => one.code);
}

/** The same places by name and code, and by name alone. */
export async function namedPlaces(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
): Promise<Record<'territory' | 'placeNames', string[]>> {
  const places = (await territoryCodes(ctx, candidatureId)).map((code) => ({
    code,
    place: findTerritory(code),
  }));
  return {
    territory: places.map(({ code, place }) => (place ? perimeterText([place]) : code)),
    placeNames: places.map(({ code, place }) => place?.name ?? code),
  };
}
