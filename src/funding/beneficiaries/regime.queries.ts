import type { Ctx } from '#kit/context/ctx.ts';
import { findUnits, naceClass } from '#sirene/public.ts';
import type { Application } from '../model/application.rules.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';
import { isCounted, regimeOfActivity } from '../model/de-minimis.rules.ts';

/** The de minimis applications whose regime the manager has yet to state, because Sirene gives farming or fishing as their main activity. */
export async function awaitingRegime(
  ctx: Pick<Ctx, 'db'>,
  applications: readonly Application[],
): Promise<Application[]> {
  const open = applications.filter((one) => isCounted(one) && !one.deMinimisBasis?.regime);
  const units = await findUnits(ctx, [...new Set(open.map(legalUnitOf))], 'as shown', 'head only');
  const primary = new Set(
    units
      .filter((unit) => regimeOfActivity(naceClass(unit)?.code ?? '') !== 'general')
      .map((unit) => unit.siren),
  );
  return open.filter((one) => primary.has(legalUnitOf(one)));
}
