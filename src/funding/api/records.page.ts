// Funding's share of /api/v1/calls and /api/v1/applications. A record holds only what its page shows to the same reader.

import { z } from 'zod';
import type { ApiRequest } from '#kit/api/resource.ts';
import { saidShape } from '#kit/api/shapes.ts';
import { memoize } from '#kit/base/memoize.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import { answersShape, apiAnswers } from '#kit/questionnaire/reading/api.ts';
import { findApplication, ownApplications, readAwards } from '../applications/queries.ts';
import { publishedCalls } from '../ledger/envelopes.queries.ts';
import { type Application, isImported } from '../model/application.rules.ts';
import { applicationStates, stateOf } from '../model/application-state.rules.ts';
import { type Call, callState, closingOf, instruments, purposes } from '../model/call.rules.ts';
import { standings } from '../model/envelope.rules.ts';
import { applicationPath, callPath } from '../model/paths.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { applicantMandates, oversees } from '../model/rights.rules.ts';

export function contextOf({ ctx, viewer, publicUrl }: ApiRequest): ActionContext {
  return actionContextOf({ ctx, viewer, site: { publicUrl } });
}

export const fundingCallRecord = z.object({
  id: z.uuid(),
  kind: z.literal('funding'),
  slug: z.string(),
  version: z.int(),
  title: saidShape,
  state: z.enum(['to_come', 'open', 'closed']),
  opensOn: z.iso.date(),
  closesOn: z.iso.date().nullable().describe('Null: until the budget runs out'),
  closesAt: z.string().nullable().describe('HH:MM in the site’s time zone. Null: the end of the last day'),
  purpose: z.enum(purposes),
  instruments: z.array(z.enum(instruments)),
  budget: saidShape,
  standing: z.enum(standings),
  url: z.string(),
});

export async function fundingCalls({
  ctx,
  publicUrl,
}: ApiRequest): Promise<z.output<typeof fundingCallRecord>[]> {
  return (await publishedCalls(ctx)).map((call) => ({
    id: call.id,
    kind: 'funding',
    slug: call.slug,
    version: call.version,
    title: call.title,
    state: callState(call, ctx.now()),
    opensOn: call.opensOn,
    ...closingOf(call),
    purpose: call.purpose,
    instruments: [...call.rules.instruments],
    budget: call.envelope.name,
    standing: call.envelope.standing,
    url: publicUrl + callPath(call),
  }));
}

/** What an application and its award have in common. */
export const projectShape = z.object({
  id: z.uuid(),
  callId: z.uuid().nullable().describe('Null for an award that was imported'),
  title: z.string(),
  applicant: z.string(),
  siret: z.string().nullable(),
  country: z.string().nullable().describe('For an organisation established abroad'),
  instrument: z.enum(instruments),
  state: z.enum(applicationStates),
  standing: z.enum(standings),
  url: z.string(),
});

export function projectOf(one: Application, publicUrl: string): z.output<typeof projectShape> {
  return {
    id: one.id,
    callId: isImported(one) ? null : one.call.id,
    title: one.title,
    applicant: one.beneficiary,
    siret: one.siret,
    country: one.country,
    instrument: one.instrument,
    state: stateOf(one),
    standing: one.call.envelope.standing,
    url: publicUrl + applicationPath(one.id),
  };
}

export const fundingApplicationRecord = projectShape.extend({
  kind: z.literal('funding'),
  submittedOn: z.iso.date().nullable(),
  decidedOn: z.iso.date().nullable(),
  askedCents: z.int().nullable(),
  costCents: z.int().nullable(),
  answers: answersShape
    .nullable()
    .describe(
      'To the call’s questionnaire, without its documents. Null unless the reader applied or oversees the call',
    ),
});

const answersOf = memoize(({ call, replies }: Application) =>
  apiAnswers(questionnaireOf(call.rules), replies),
);

/** The awarded applications, which are public, and those that the viewer submitted or oversees. With an id, that one alone. */
export async function fundingApplications(
  request: ApiRequest,
  id?: string,
): Promise<z.output<typeof fundingApplicationRecord>[]> {
  const context = contextOf(request);
  const all =
    id === undefined
      ? [...(await readAwards(request.ctx)), ...(await ownApplications(context))]
      : [(await findApplication(context, id)) ?? []].flat();
  const own = new Set(applicantMandates(context.viewer).map((one) => one.organisationId));
  const isOverseen = memoize((call: Call) => oversees(context, call.envelope));
  return [...new Map(all.map((one) => [one.id, one])).values()].map((one) => ({
    ...projectOf(one, request.publicUrl),
    kind: 'funding',
    submittedOn: isImported(one) ? null : one.filedOn,
    decidedOn: one.decision?.day ?? null,
    askedCents: isImported(one) ? null : Number(one.askedCents),
    costCents: isImported(one) ? null : Number(one.costCents),
    answers: own.has(one.organisationId) || isOverseen(one.call) ? answersOf(one) : null,
  }));
}
