// The label and the funding both have calls and applications. One list holds both, and `kind` says which.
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

const kindFilter = {
  shape: z.enum(['label', 'funding']),
  said: { fr: 'Label ou financement', en: 'Label or funding' },
};
const stateWords = { fr: 'État', en: 'Status' };

const callRecord = z.discriminatedUnion('kind', [labelCallRecord, fundingCallRecord]);

async function allCalls(request: ApiRequest): Promise<z.output<typeof callRecord>[]> {
  return [...(await labelCalls(request)), ...(await fundingCalls(request))];
}

export const callResource: Resource = declareResource({
  name: 'calls',
  singular: 'Call',
  title: { fr: 'Appels', en: 'Calls' },
  description: {
    fr: 'Les appels publiés, à candidatures et à projets, dans leur dernière version.',
    en: 'The latest version of each published call, for the label or for funding.',
  },
  byTerritory: false,
  readers: everybody(),
  record: callRecord,
  filters: { kind: kindFilter, state: { shape: z.array(fundingCallRecord.shape.state), said: stateWords } },
  list: async (request, { kind, state }, page) => {
    const calls = (await allCalls(request)).filter(
      (one) => passes(kind, one.kind) && passes(state, one.state),
    );
    return pageOf(calls, page, (one) => one);
  },
  find: async (request, id) => (await allCalls(request)).find((one) => one.id === id) ?? null,
});

const applicationRecord = z.discriminatedUnion('kind', [labelApplicationRecord, fundingApplicationRecord]);
const applicationStates = [...new Set(applicationRecord.options.flatMap((one) => one.shape.state.options))];

export const applicationResource: Resource = declareResource({
  name: 'applications',
  singular: 'Application',
  title: { fr: 'Candidatures et demandes de financement', en: 'Applications' },
  description: {
    fr: 'Les candidatures déposées et les demandes qui ont reçu une aide sont publiques. Les autres sont visibles uniquement par le demandeur et les instructeurs. Les réponses et les pièces ne sont pas incluses.',
    en: 'Submitted label applications and successful funding applications are public. Other applications are visible only to the applicant and the reviewers. Answers and attachments are not included.',
  },
  byTerritory: false,
  readers: everybody(),
  record: applicationRecord,
  filters: {
    kind: kindFilter,
    call: { shape: z.uuid(), said: { fr: 'Identifiant de l’appel', en: 'Call ID' } },
    state: { shape: z.array(z.enum(applicationStates)), said: stateWords },
  },
  list: async (request, { kind, call, state }, page) => {
    const all = [
      ...(passes(kind, 'label') ? await labelApplications(request) : []),
      ...(passes(kind, 'funding') ? await fundingApplications(request) : []),
    ];
    const kept = all.filter((one) => passes(call, one.callId) && passes(state, one.state));
    return pageOf(kept, page, (one) => one);
  },
  find: async (request, id) =>
    (await fundingApplications(request, id))[0] ??
    (await labelApplications(request)).find((one) => one.id === id) ??
    null,
});
