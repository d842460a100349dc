import { sql } from 'kysely';
import { type Piece, piecesOf } from '#evidence/public.ts';
import { callTabs } from '#intake/parts.tsx';
import { type AskedRequest, listRequests, requestRows } from '#intake/public.ts';
import { type JuryCall, ownApplicant, waitingLists, waitingPositions } from '#jury/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type Application, isInPlay, isUndecided, presentName, sirenOf } from '../calls/application.rules.ts';
import {
  applicationPath,
  applicationSubject,
  callPath,
  callSubject,
  callTabPaths,
  juryKind,
  manages,
  officeOf,
  type PlaceCall,
} from '../calls/call.rules.ts';
import { filedApplications } from '../calls/queries.ts';
import { readyCriteria } from '../calls/ready-grid.rules.ts';
import { placeRequests } from './rules.ts';

type Reader = Pick<Ctx, 'db'>;

export function requestsOf(ctx: Reader, applicationId: string): Promise<readonly AskedRequest[]> {
  return listRequests(ctx, placeRequests, applicationId);
}

export async function filesOf(ctx: Reader, { id }: Application): Promise<Piece[]> {
  return (await piecesOf(ctx, applicationSubject(id))).filter((one) => !one.withdrawal);
}

export interface OpenRequest extends Pick<Application, 'organisationId'> {
  readonly applicationId: string;
  readonly callId: string;
  readonly state: 'asked' | 'answered';
  readonly due: string | null;
}

/** On the applications of these calls that are still in play. */
export async function openRequests({ db }: Reader, callIds: readonly string[]): Promise<OpenRequest[]> {
  const { rows } = await sql<OpenRequest>`select a.id as "applicationId", a.call_id as "callId",
      a.organisation_id as "organisationId", r.state, r.due
    from ${requestRows(placeRequests)} as r join outreach.application as a on a.id = r.application_id
    where a.call_id = any(${callIds}::uuid[]) and r.state <> 'resolved' and r.reason <> 'message'
      and a.state in ('filed', 'chosen')
    order by r.due, r.id`.execute(db);
  return rows;
}

type Writer = Pick<Application, 'id' | 'callId' | 'organisationId' | 'name'>;

/** The applications to these calls whose company waits for a reply to its message. */
export async function waitingWriters({ db }: Reader, callIds: readonly string[]): Promise<Writer[]> {
  const { rows } =
    await sql<Writer>`select a.id, a.call_id as "callId", a.organisation_id as "organisationId", a.name
    from ${requestRows(placeRequests)} as r join outreach.application as a on a.id = r.application_id
    where a.call_id = any(${callIds}::uuid[]) and r.reason = 'message' and r.state <> 'resolved'
    order by r.at, r.id`.execute(db);
  return rows;
}

/** The organisation to which this owner linked an earlier application of the same applicant, under the same SIREN. */
export async function earlierLink(
  { db }: Reader,
  { owner }: PlaceCall,
  organisationId: string,
  siren: string,
): Promise<string | null> {
  const { rows } = await sql<{ id: string }>`select a.actor_id as id
    from outreach.application as a join outreach.call as c on c.id = a.call_id
    where a.organisation_id = ${organisationId} and c.owner_id = ${owner.id} and a.actor_id is not null and left(a.siret, 9) = ${siren}
    order by a.changed_at desc limit 1`.execute(db);
  return rows[0]?.id ?? null;
}

/** Which of these applicants has given this SIREN before, if any. */
export async function applicantWithSiren(
  { db }: Reader,
  siren: string,
  ids: readonly string[],
): Promise<string | null> {
  const { rows } = await sql<{ id: string }>`select organisation_id as id from outreach.application
    where organisation_id = any(${ids}::uuid[]) and left(siret, 9) = ${siren} limit 1`.execute(db);
  return rows[0]?.id ?? null;
}

/** The positions on the call's waiting list; none for somebody who is or was in an applicant's team. */
export async function positionsFor(
  ctx: Ctx,
  call: PlaceCall,
  personId: string | null,
): Promise<Map<string, number>> {
  const list = (await waitingLists(ctx, [callSubject(call)]))(callSubject(call));
  if (list.length === 0) return new Map();
  const applications = await juryCallOf(call).applications(ctx);
  if (await ownApplicant(ctx, applications, personId ?? '')) return new Map();
  const open = new Set(applications.filter((one) => one.isOpen).map((one) => one.id));
  return waitingPositions(list, (id) => open.has(id));
}

export function juryCallOf(call: PlaceCall): JuryCall {
  return {
    kind: juryKind,
    slug: call.slug,
    subject: callSubject(call),
    title: call.title,
    path: callPath(call),
    tabs: (lang) => callTabs(lang, callTabPaths(call), null),
    startingGrid: call.startingGrid,
    readyCriteria: call.startingGrid ? readyCriteria : [],
    office: officeOf(call),
    isManagedBy: (viewer) => manages(viewer, call),
    applications: async (ctx) =>
      (await filedApplications(ctx, call))
        .filter((one) => isInPlay(one) || one.state === 'renounced')
        .map((one) => ({
          id: one.id,
          title: presentName(one),
          applicant: presentName(one),
          path: applicationPath(call, one.id),
          isOpen: isUndecided(one) && call.state === 'published',
          correction: one.revisedAt
            ? { at: one.revisedAt, path: `${applicationPath(call, one.id)}#correction` }
            : null,
          identity: {
            // One that the team filed has no account, so no mandate can be in conflict with it.
            organisationId: one.organisationId ?? one.id,
            names: [one.name, ...(one.actor ? [one.actor.name] : [])],
            sirens: [sirenOf(one) ?? []].flat(),
            territories: [],
            letters: [],
          },
        })),
  };
}
