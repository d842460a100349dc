import { sql } from 'kysely';
import type { OnAgenda } from '#council/public.ts';
import { isId } from '#kit/base/ids.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { among } from '#kit/db/parameters.ts';
import { applicationsById } from '../applications/queries.ts';
import { readEnvelopes } from '../ledger/envelopes.queries.ts';
import { awaitingDecision } from '../model/amendment.rules.ts';
import type { Application } from '../model/application.rules.ts';
import { proposalSubject } from '../model/committee.rules.ts';
import { namedAt } from '../model/recount.rules.ts';
import { isInterested } from '../model/rights.rules.ts';
import { committeeOf, type InvestmentCommittee, isKeptOut } from './queries.ts';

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

/** Those of every committee in which this person sits, each with the places of its present terms on the agendas. */
export async function memberApplications(
  hand: ActionContext,
): Promise<{ readonly application: Application; readonly places: readonly OnAgenda[] }[]> {
  if (!hand.viewer.mandates.some((one) => one.role === 'council_member' || one.role === 'council_president'))
    return [];
  const all = [];
  for (const envelope of await readEnvelopes(hand.ctx)) {
    const committee = await committeeOf(hand.ctx, envelope);
    if (!committee) continue;
    for (const application of await putBeforeMember(hand, committee)) {
      const subject = proposalSubject(awaitingDecision(application).proposal?.id ?? '');
      all.push({ application, places: committee.agendas.filter((one) => one.subject === subject) });
    }
  }
  return all;
}

/** Checks no right. */
export async function applicationIdOf({ db }: Pick<Ctx, 'db'>, proposalId = ''): Promise<string | undefined> {
  if (!isId(proposalId)) return undefined;
  const { rows } = await sql<{ id: string }>`
    select application_id as id from funding.proposal where id = ${proposalId}`.execute(db);
  return rows[0]?.id;
}

/** The ids of the manager's requests for a missing document. Each is the slot of the files that answer it. */
export async function missingDocumentRequests(
  { db }: Pick<Ctx, 'db'>,
  applicationId: string,
): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`
    select id from funding.request where application_id = ${applicationId} and reason = 'missing'`.execute(
    db,
  );
  return rows.map((row) => row.id);
}
