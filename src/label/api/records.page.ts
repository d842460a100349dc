// The label's share of /api/v1/calls and /api/v1/applications: what the lists of calls and of applications show.
import { z } from 'zod';
import type { ApiRequest } from '#kit/api/resource.ts';
import { saidShape } from '#kit/api/shapes.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { listOrganisations } from '#people/public.ts';
import { callDoor } from '../call/calls/opening-period.rules.ts';
import { listCalls } from '../call/calls/queries.ts';
import { eyesOf } from '../candidature/candidatures/access.page.ts';
import { labelRequests } from '../candidature/candidatures/label-request.queries.ts';
import { listCandidatures } from '../candidature/candidatures/queries.ts';
import { standingOn } from '../candidature/candidatures/shown-state.rules.ts';
import { candidatureStates } from '../model/candidature-states.rules.ts';
import { standingShape } from '../model/label-on.rules.ts';
import { labelChoices } from '../model/label-request.rules.ts';
import { callIds } from './queries.ts';

const partialDate = z.string().nullable().describe('A year, a month or a day');

export const labelCallRecord = z.object({
  id: z.uuid(),
  kind: z.literal('label'),
  slug: z.string(),
  version: z.int(),
  title: saidShape,
  state: z.enum(['to_come', 'open', 'closed']).nullable(),
  opensOn: partialDate,
  closesOn: partialDate,
  closesAt: z.string().nullable().describe('HH:MM in the site’s time zone. Null: the end of the last day'),
  permanent: z.boolean(),
  url: z.string(),
});

export async function labelCalls({
  ctx,
  publicUrl,
}: ApiRequest): Promise<z.output<typeof labelCallRecord>[]> {
  const [calls, ids] = [await listCalls(ctx), await callIds(ctx)];
  return calls.map((call) => {
    const { kind: state } = callDoor(call, ctx.now());
    return {
      id: ids.get(call.slug) ?? call.id,
      kind: 'label',
      slug: call.slug,
      version: call.version,
      title: call.name,
      state: state === 'not_known' ? null : state,
      opensOn: call.opens,
      closesOn: call.closes,
      closesAt: call.content.closesAt ?? null,
      permanent: call.kind === 'permanent',
      url: `${publicUrl}/appels/${call.slug}`,
    };
  });
}

const namedLabel = z.object({ key: z.string(), name: saidShape }).nullable();

export const labelApplicationRecord = z.object({
  id: z.uuid(),
  kind: z.literal('label'),
  callId: z.uuid().nullable(),
  slug: z.string(),
  title: saidShape,
  applicant: z.string().nullable(),
  territory: z.string().nullable(),
  state: z.enum(candidatureStates),
  label: standingShape.describe('Whether it holds the label today. `state` is only the last step taken'),
  renews: z.string().nullable().describe('For a renewal request, the slug of its label'),
  standing: z.enum(['historical', 'rehearsal', 'real']),
  url: z.string(),
  labelAsked: namedLabel.describe(
    'In its last filed version, or else in its draft. Null unless its call has several labels',
  ),
  labelGranted: namedLabel.describe(
    'The last one granted, which may have ended. Null unless its call has several labels',
  ),
});

export async function labelApplications(
  request: ApiRequest,
): Promise<z.output<typeof labelApplicationRecord>[]> {
  const { ctx, viewer, publicUrl } = request;
  const [known, ids] = [await listCandidatures(ctx, eyesOf(viewer)), await callIds(ctx)];
  const territories = new Map(
    (await listOrganisations(ctx)).filter((one) => one.kind === 'territory').map((one) => [one.id, one.slug]),
  );
  const withChoice = known.filter((one) => labelChoices(one.call.content).length > 0);
  const requests = await labelRequests(
    ctx,
    withChoice.map((one) => one.id),
  );
  return known
    .filter((one) => !one.isExternal)
    .map((one) => ({
      id: one.id,
      kind: 'label',
      callId: ids.get(one.call.slug) ?? null,
      slug: one.slug,
      title: one.title,
      applicant: one.carrier || null,
      territory: territories.get(one.organisationId) ?? null,
      state: one.state,
      label: standingOn(one, civilDay(ctx.now())),
      renews: one.renews,
      standing: one.standing,
      url: `${publicUrl}/candidatures/${one.slug}`,
      labelAsked: requests.get(one.id)?.chosen ?? null,
      labelGranted: one.grantedLabel,
    }));
}
