// Calls that give a place, in /api/v1/calls and /api/v1/applications. A record holds only what its page shows to the same reader.
import { z } from 'zod';
import type { ApiRequest } from '#kit/api/resource.ts';
import { saidShape } from '#kit/api/shapes.ts';
import { isId } from '#kit/base/ids.ts';
import { eachMandate } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { answersShape, apiAnswers } from '#kit/questionnaire/reading/api.ts';
import { examines } from '../applications/rules.ts';
import {
  type Application,
  filedStates,
  isApplicant,
  presentName,
  shownActor,
} from '../calls/application.rules.ts';
import {
  applicationPath,
  type CallWithQuestions,
  callPath,
  manages,
  phaseOf,
  questionsOf,
} from '../calls/call.rules.ts';
import { applicationsOf, callById, filedApplications, findApplication, listCalls } from '../calls/queries.ts';

export const placeCallRecord = z.object({
  id: z.uuid(),
  kind: z.literal('place'),
  slug: z.string(),
  title: saidShape,
  organiser: z.string(),
  territory: z.string().nullable().describe('Null for the programme’s calls'),
  state: z.enum(['to_come', 'open', 'closed', 'decided', 'cancelled']),
  opensOn: z.iso.date(),
  closesOn: z.iso.date(),
  closesAt: z.string().nullable().describe('HH:MM in the site’s time zone. Null: the end of the last day'),
  places: z.int(),
  prize: z.enum(['mission', 'cohort', 'list']),
  url: z.string(),
});

export async function placeCalls({
  ctx,
  publicUrl,
}: ApiRequest): Promise<z.output<typeof placeCallRecord>[]> {
  return (await listCalls(ctx)).flatMap((call) => {
    const state = phaseOf(call, ctx.now());
    if (state === 'draft') return [];
    return {
      id: call.id,
      kind: 'place',
      slug: call.slug,
      title: call.title,
      organiser: call.owner.name,
      territory: call.owner.kind === 'territory' ? call.owner.slug : null,
      state,
      opensOn: call.opensOn,
      closesOn: call.closesOn,
      closesAt: call.closesAt ?? null,
      places: call.places,
      prize: call.prize,
      url: publicUrl + callPath(call),
    };
  });
}

export const placeApplicationRecord = z.object({
  id: z.uuid(),
  kind: z.literal('place'),
  callId: z.uuid(),
  number: z.int().nullable(),
  applicant: z.string(),
  siret: z.string().nullable(),
  country: z.string().nullable().describe('ISO 3166 code, for a company that has no SIRET'),
  registration: z.string().nullable().describe('Its number in that country'),
  actorId: z.uuid().nullable().describe('Its public profile, for the call’s team'),
  state: z.enum(filedStates),
  submittedOn: z.iso.date().nullable(),
  answers: answersShape.describe('To the call’s questionnaire, without its documents'),
  url: z.string(),
});
type ApplicationRecord = z.output<typeof placeApplicationRecord>;

function recordOf(
  { viewer, publicUrl }: ApiRequest,
  call: CallWithQuestions,
  one: Application,
): ApplicationRecord | null {
  const isTeam = eachMandate(viewer).some((reader) => examines(reader, call, one));
  const isOwn = eachMandate(viewer).some((reader) => isApplicant(reader, one));
  if (one.state === 'draft' || !(isTeam || isOwn)) return null;
  return {
    id: one.id,
    kind: 'place',
    callId: call.id,
    number: one.number,
    applicant: presentName(one),
    siret: one.siret,
    country: one.abroad?.country ?? null,
    registration: one.abroad?.registration ?? null,
    actorId: isTeam ? (shownActor(one)?.id ?? null) : null,
    state: one.state,
    submittedOn: one.filedAt && civilDay(one.filedAt),
    answers: apiAnswers(questionsOf(call, one.version), one.answers),
    url: publicUrl + applicationPath(call, one.id),
  };
}

async function candidatesFor({ ctx, viewer }: ApiRequest, id: string | undefined): Promise<Application[]> {
  if (id !== undefined) return isId(id) ? [(await findApplication(ctx, id)) ?? []].flat() : [];
  const lists = [
    await applicationsOf(
      ctx,
      viewer.mandates.map((one) => one.organisationId),
    ),
  ];
  for (const call of await listCalls(ctx))
    if (eachMandate(viewer).some((reader) => manages(reader, call)))
      lists.push(await filedApplications(ctx, call));
  return [...new Map(lists.flat().map((one) => [one.id, one])).values()];
}

/** Those that the viewer submitted or examines. With an id, that one alone. */
export async function placeApplications(request: ApiRequest, id?: string): Promise<ApplicationRecord[]> {
  if (request.hasLimitedToken) return [];
  const records: ApplicationRecord[][] = [];
  for (const [callId, own] of Map.groupBy(await candidatesFor(request, id), (one) => one.callId)) {
    const call = await callById(request.ctx, callId);
    if (call) records.push(own.flatMap((one) => recordOf(request, call, one) ?? []));
  }
  return records.flat();
}
