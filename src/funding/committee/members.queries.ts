import { sql } from 'kysely';
import type { ActionContext } from '#kit/context/action-context.ts';
import { among } from '#kit/db/parameters.ts';
import { applicationsById } from '../applications/queries.ts';
import type { Application } from '../model/application.rules.ts';
import { proposalSubject } from '../model/committee.rules.ts';
import { namedAt } from '../model/recount.rules.ts';
import { isInterested } from '../model/rights.rules.ts';
import { type InvestmentCommittee, isKeptOut } from './queries.ts';

/** The applications on this committee's agendas, for one of its named members, save those they have an interest in. */
export async function putBeforeMember(
  hand: ActionContext,
  committee: InvestmentCommittee,
): Promise<Application[]> {
  const { ctx, viewer } = hand;
  const isMember =
    viewer.mandates.some((one) => one.organisationId === committee.organisationId) &&
    namedAt(committee.namings, ctx.now()).some((one) => one.personId === viewer.personId);
  if (!isMember) return [];
  const proposalIds = [...committee.questions.values()].map((one) => one.proposal_id);
  const { rows } = await sql<{ id: string; applicationId: string }>`
    select id, application_id as "applicationId" from funding.proposal where ${among('id', proposalIds)}`.execute(
    ctx.db,
  );
  const proposals = Map.groupBy(rows, (one) => one.applicationId);
  return (await applicationsById(ctx, [...proposals.keys()])).filter((application) => {
    const subjects = (proposals.get(application.id) ?? []).map((one) => proposalSubject(one.id));
    const places = committee.agendas.filter((one) => subjects.includes(one.subject));
    return places.length > 0 && !isKeptOut(hand, places) && !isInterested(hand, application);
  });
}
