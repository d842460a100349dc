import type { Cents } from '#kit/base/money.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { legalUnitsOf, lockLegalUnits } from '../applications/locking.queries.ts';
import { holdEnvelopes } from '../ledger/locking.queries.ts';
import { recordAct } from '../ledger/record.actions.ts';
import type { Application, DeMinimisRegime } from '../model/application.rules.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';
import { isCounted } from '../model/de-minimis.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import { stopUnlessMayTake } from '../model/rights.rules.ts';
import type { DeMinimisTables } from './tables.ts';

export interface BasisValues {
  readonly regime: DeMinimisRegime | null;
  /** Those of the offered legal units that count. */
  readonly counted: readonly string[];
  readonly added: readonly string[];
  readonly face: Cents | null;
  readonly equivalent: Cents | null;
  readonly reason: string;
}

/** Records the regime, which linked companies count, and the gross grant equivalent. `offered` are the linked units that the form listed. */
export function recordBasis(
  context: ActionContext,
  application: Application,
  offered: readonly string[],
  sent: Submitted<BasisValues>,
): ReturnType<typeof recordAct<'NOT_DE_MINIMIS'>> {
  stopUnlessMayTake(context, application, 'award');
  const { regime, counted, added, face, equivalent, reason } = sent.values;
  return recordAct<'NOT_DE_MINIMIS'>(context, 'envelope.manage', sent, async (tx) => {
    if (!isCounted(application)) return refuse({ field: null, code: 'NOT_DE_MINIMIS' });
    await holdEnvelopes(tx, [application.call.envelope.id]);
    await lockLegalUnits(tx, legalUnitsOf(application));
    await tx
      .withTables<DeMinimisTables>()
      .insertInto('funding.de_minimis_basis')
      .values({
        application_id: application.id,
        added: added.filter((unit) => unit !== legalUnitOf(application)),
        excluded: offered.filter((unit) => !counted.includes(unit) && !added.includes(unit)),
        regime,
        instrument: application.instrument,
        face_cents: equivalent === null ? null : face,
        equivalent_cents: equivalent,
        reason,
        on_day: context.today,
        at: context.ctx.now(),
      })
      .execute();
    // The journal is public: it does not say what was examined.
    return ok({ event: 'application.examined', subject: applicationSubject(application.id) });
  });
}
