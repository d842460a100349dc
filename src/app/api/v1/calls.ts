// Calls and applications of every kind share their lists. Those for a place were added later, and come only when asked for.

import { z } from 'zod';
import {
  fundingApplicationRecord,
  fundingApplications,
  fundingCallRecord,
  fundingCalls,
} from '#funding/api/records.page.ts';
import { pageOf, passes } from '#kit/api/paging.ts';
import { type ApiRequest, declareResource, type Resource } from '#kit/api/resource.ts';
import { everybody } from '#kit/http/route-line.ts';
import {
  labelApplicationRecord,
  labelApplications,
  labelCallRecord,
  labelCalls,
} from '#label/api/records.page.ts';
import {
  placeApplicationRecord,
  placeApplications,
  placeCallRecord,
  placeCalls,
} from '#outreach/api/records.page.ts';

const kindFilter = {
  shape: z.enum(['label', 'funding', 'place', 'all']),
  said: {
    fr: 'Label, financement, place, ou tous. Par défaut : label et financement',
    en: 'Label, funding, place, or all. By default: label and funding',
  },
};
const otherLists = [{ kind: 'place' }, { kind: 'all' }] as const;

function isAsked(filter: string | undefined, kind: string): boolean {
  return filter === undefined ? kind !== 'place' : filter === 'all' || filter === kind;
}

const stateWords = { fr: 'État', en: 'Status' };

const callRecord = z.discriminatedUnion('kind', [labelCallRecord, fundingCallRecord, placeCallRecord]);

async function allCalls(request: ApiRequest): Promise<z.output<typeof callRecord>[]> {
  return [...(await labelCalls(request)), ...(await fundingCalls(request)), ...(await placeCalls(request))];
}

export const callResource: Resource = declareResource({
  name: 'calls',
  singular: 'Call',
  title: { fr: 'Appels', en: 'Calls' },
  description: {
    fr: 'Les appels publiés, pour le label, un financement ou une place, dans leur dernière version.',
    en: 'The latest version of each published call, for the label, funding or a place.',
  },
  byTerritory: false,
  readers: everybody(),
  record: callRecord,
  filters: { kind: kindFilter, state: { shape: z.array(placeCallRecord.shape.state), said: stateWords } },
  otherLists,
  list: async (request, { kind, state }, page) => {
    const calls = (await allCalls(request)).filter(
      (one) => isAsked(kind, one.kind) && passes(state, one.state),
    );
    return pageOf(calls, page, (one) => one);
  },
  find: async (request, id) => (await allCalls(request)).find((one) => one.id === id) ?? null,
});

const applicationRecord = z.discriminatedUnion('kind', [
  labelApplicationRecord,
  fundingApplicationRecord,
  placeApplicationRecord,
]);
const applicationStates = [...new Set(applicationRecord.options.flatMap((one) => one.shape.state.options))];

export const applicationResource: Resource = declareResource({
  name: 'applications',
  singular: 'Application',
  title: { fr: 'Candidatures et demandes de financement', en: 'Applications' },
  description: {
    fr: 'Les candidatures au label déposées et les demandes qui ont reçu une aide sont publiques. Les autres sont visibles uniquement par le demandeur et les instructeurs. Les pièces ne sont pas incluses.',
    en: 'Submitted label applications and successful funding applications are public. Other applications are visible only to the applicant and the reviewers. Attachments are not included.',
  },
  byTerritory: false,
  readers: everybody(),
  record: applicationRecord,
  filters: {
    kind: kindFilter,
    call: { shape: z.uuid(), said: { fr: 'Identifiant de l’appel', en: 'Call ID' } },
    state: { shape: z.array(z.enum(applicationStates)), said: stateWords },
  },
  otherLists,
  list: async (request, { kind, call, state }, page) => {
    const all = [
      ...(isAsked(kind, 'label') ? await labelApplications(request) : []),
      ...(isAsked(kind, 'funding') ? await fundingApplications(request) : []),
      ...(isAsked(kind, 'place') ? await placeApplications(request) : []),
    ];
    const kept = all.filter((one) => passes(call, one.callId) && passes(state, one.state));
    return pageOf(kept, page, (one) => one);
  },
  find: async (request, id) =>
    (await fundingApplications(request, id))[0] ??
    (await labelApplications(request)).find((one) => one.id === id) ??
    (await placeApplications(request, id))[0] ??
    null,
});
