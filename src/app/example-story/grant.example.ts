// The team's grant, in the rehearsal's books: from its application to an approved payment order.

import { reviewCopy } from '#funding/agreements/signed-copy.actions.ts';
import { readOrders } from '#funding/applications/orders.queries.ts';
import { applicationsById } from '#funding/applications/queries.ts';
import { fileApplication, proposeTerms } from '#funding/applications/request.actions.ts';
import type { StepAction } from '#funding/applications/step.actions.ts';
import { acceptAward, awardApplication } from '#funding/awards/award.actions.ts';
import { fileReport } from '#funding/awards/reports.actions.ts';
import { reviewReport } from '#funding/awards/review.actions.ts';
import { approvalFields, type Fields, requestOf, Stage, signedAgreement } from '#funding/example/example.ts';
import { findCall } from '#funding/ledger/envelopes.queries.ts';
import type { Application } from '#funding/model/application.rules.ts';
import { stateOf, tranchesNow, waitingReport } from '#funding/model/application-state.rules.ts';
import type { Order } from '#funding/model/order.rules.ts';
import { copyState, copyVersion } from '#funding/model/signed-copy.rules.ts';
import { approveOrder, confirmPayment, prepareOrder } from '#funding/payments/orders.actions.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { submitted } from '#kit/fields/submitted.ts';
import type { Visit } from '#kit/http/visit.ts';
import { chooseTerritory } from '#network/awards/actions.ts';
import { readAttributedAwards } from '#network/awards/attribution.queries.ts';
import { linkLabel } from '#network/members/actions.ts';
import { activeMembers } from '#network/members/queries.ts';
import { exampleTerritoryId } from '#network/reading/example-territory.queries.ts';
import { accepted, actingAs, freshKey, readStoryContent, required } from './players.example.ts';
import { applicationSlug, grantId, type Player } from './rules.ts';
import { setUpLocalTeam } from './team.example.ts';

interface GrantStep {
  readonly player: Player;
  readonly action: StepAction;
  isDue(grant: Application): boolean;
}

/** In order. */
const grantSteps: readonly GrantStep[] = [
  { player: 'fund-manager', action: proposeTerms, isDue: (grant) => stateOf(grant) === 'filed' },
  { player: 'fund-manager', action: awardApplication, isDue: (grant) => stateOf(grant) === 'proposed' },
  { player: 'territory-lead', action: acceptAward, isDue: (grant) => stateOf(grant) === 'awarded' },
  {
    player: 'fund-manager',
    action: reviewCopy,
    isDue: (grant) => copyState(grant.signedCopies) === 'waiting',
  },
  { player: 'territory-lead', action: fileReport, isDue: (grant) => grant.reports.length === 0 },
  { player: 'fund-manager', action: reviewReport, isDue: (grant) => waitingReport(grant) !== null },
];

async function fundingContext(visit: Visit, player: Player): Promise<ActionContext> {
  const acting = await actingAs(visit, player);
  return { ...acting, today: civilDay(visit.ctx.now()), publicUrl: visit.site.publicUrl };
}

async function obtainGrant(visit: Visit, stage: Stage): Promise<void> {
  const fields: Fields = {
    ...(await readStoryContent(visit.lang)).grant,
    beneficiary: 'Digital Grenoble (essai)',
    'tranche-1-day': stage.day(0),
    'tranche-2-day': stage.day(120),
    finalReportOn: stage.day(180),
  };
  if ((await applicationsById(visit.ctx, [grantId])).length === 0) {
    const call = required(await findCall(visit.ctx, 'evenements-a-l-etranger-repetition'), 'NOT_FOUND');
    const request = submitted(requestOf(call, fields), freshKey(visit));
    await accepted(fileApplication(await fundingContext(visit, 'territory-lead'), call, request, grantId));
  }
  for (const { player, action, isDue } of grantSteps) {
    const grant = required((await applicationsById(visit.ctx, [grantId]))[0], 'NOT_FOUND');
    if (!isDue(grant)) continue;
    const seen =
      action === reviewCopy
        ? copyVersion(grant.signedCopies)
        : (waitingReport(grant)?.id ?? grant.proposal?.id);
    const files = action === acceptAward ? [await signedAgreement()] : [];
    const sent = { ...stage.sent({ ...fields, seen: seen ?? '' }), files };
    await accepted(action(await fundingContext(visit, player), grant, sent));
  }
}

async function standingOrder({ ctx }: Visit): Promise<Order | undefined> {
  const orders = await readOrders(ctx, await applicationsById(ctx, [grantId]));
  return orders.find(({ state }) => state !== 'voided');
}

async function orderPayment(visit: Visit, stage: Stage): Promise<void> {
  if (!(await standingOrder(visit))) {
    const grant = await stage.application(grantId);
    const tranche = required(
      tranchesNow(grant).find(({ state }) => state === 'payable'),
      'NOT_PAYABLE',
    );
    const sent = stage.sent({ seen: `${tranche.balances.payable}` });
    await accepted(prepareOrder(await fundingContext(visit, 'fund-manager'), grant, tranche.id, sent));
  }
  const order = required(await standingOrder(visit), 'NOT_FOUND');
  if (order.state !== 'prepared') return;
  const sent = stage.sent(await approvalFields(visit.ctx, order.award));
  await accepted(approveOrder(await fundingContext(visit, 'operator'), order, sent));
}

/** Puts the label and its money on the fictitious Grenoble's row of the programme's results. */
async function linkToNetwork(visit: Visit): Promise<void> {
  const { ctx } = await actingAs(visit, 'programme-office');
  const member = (await activeMembers(ctx)).find(({ id }) => id === exampleTerritoryId);
  if (!member || member.labelSlug !== null) return;
  const awards = await readAttributedAwards(ctx, { standing: 'rehearsal' });
  const own = awards.filter(({ award }) => award.id === grantId);
  await accepted(chooseTerritory(ctx, own, { labelSlug: applicationSlug }));
  await accepted(linkLabel(ctx, member, applicationSlug));
}

export async function preparePayment(visit: Visit): Promise<null> {
  const stage = new Stage(visit.ctx);
  await setUpLocalTeam(visit);
  await obtainGrant(visit, stage);
  await orderPayment(visit, stage);
  await linkToNetwork(visit);
  return null;
}

export async function payGrant(visit: Visit): Promise<void> {
  const order = required(await standingOrder(visit), 'NOT_FOUND');
  const operator = await fundingContext(visit, 'operator');
  const sent = new Stage(visit.ctx).sent({ day: operator.today, bankReference: 'FICTIF-TOKYO' });
  await accepted(confirmPayment(operator, order, sent));
}
