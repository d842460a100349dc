import { sql } from 'kysely';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Objection } from '#kit/http/objection.ts';
import { countedWith } from '../applications/queries.ts';
import { readApplicants } from '../applications/rows.queries.ts';
import { awaitingRegime } from '../beneficiaries/regime.queries.ts';
import { balancesOn } from '../ledger/entries.queries.ts';
import { partiesOf } from '../model/amendment.rules.ts';
import type { Application, Award } from '../model/application.rules.ts';
import { awardTotals } from '../model/application-state.rules.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';
import { managerOn } from '../model/envelope.rules.ts';
import { isInterested } from '../model/rights.rules.ts';
import { type AmendmentRefusal, type Change, changeObstacles } from './rules.ts';

export interface PossibleHolder {
  readonly id: string;
  readonly name: string;
}

/** The organisations that the manager knows: those who applied to this envelope, and those that the manager invited. */
export async function possibleHolders(
  { db }: Pick<Ctx, 'db'>,
  application: Application,
  today: string,
): Promise<PossibleHolder[]> {
  const { envelope } = application.call;
  const { rows } = await sql<PossibleHolder>`
    select id, name from people.organisation where id in (${sql.join(partiesOf(application))}) or id in (
      select organisation_id from funding.application join funding.call on call.id = call_id where envelope_id = ${envelope.id}
      union
      select invited.organisation_id from people.mandate as invited join people.mandate as inviter on inviter.id::text = invited.granted_by
      where invited.role = 'beneficiary' and inviter.organisation_id = ${managerOn(envelope, today)?.organisationId ?? null})
    order by name, id`.execute(db);
  return rows;
}

/** Why this manager cannot make that change today, the committee's vote apart. */
export async function amendmentObstacles(
  ctx: Pick<Ctx, 'db'>,
  hand: ActionContext,
  award: Award,
  change: Change,
): Promise<Objection<AmendmentRefusal>[]> {
  const isOtherUnit = legalUnitOf(change.holder) !== legalUnitOf(award);
  const found = changeObstacles(
    award,
    change,
    await countedWith(ctx, { ...award, ...change.holder, ...(isOtherUnit && { linkedSirens: null }) }),
    hand.today,
  );
  if (change.holder.organisationId !== award.organisationId) {
    const moved = { ...award, ...change.holder };
    if (isInterested(hand, { ...moved, ...(await readApplicants(ctx))(moved) }))
      found.push({ field: 'organisation', code: 'HOLDER_INTERESTED' });
  }
  const { id } = award.call.envelope;
  const { available } = (await balancesOn(ctx, [id], hand.today))(id);
  const amount = change.terms.cents - awardTotals(award).committed;
  if (
    (isOtherUnit || amount > 0n) &&
    (await awaitingRegime(ctx, [{ ...award, ...change.holder }])).length > 0
  )
    found.push({ field: null, code: 'REGIME_REQUIRED' });
  if (amount > available) found.push({ field: null, code: 'OVER_ENVELOPE', amount, limit: available });
  return found;
}
