import type { CallListing, ListedCall } from '#intake/public.ts';
import { publishedCalls } from '../ledger/envelopes.queries.ts';
import { type Call, callState } from '../model/call.rules.ts';
import { callPath, juryKind } from '../model/paths.rules.ts';

export function listedCall(call: Call, now: Date): ListedCall {
  const { id, title, opensOn, closesOn, envelope, rules, versions } = call;
  return {
    id,
    path: callPath(call),
    title,
    organiser: envelope.funder.name,
    territoryId: null,
    phase: callState(call, now),
    opensOn,
    closesOn,
    closesAt: rules.closesAt,
    text: rules.description ?? null,
    keywords: envelope.name,
    publishedAt: versions[0]?.publishedAt ?? call.publishedAt,
    updatedAt: versions.at(-1)?.publishedAt,
    isRehearsal: envelope.standing === 'rehearsal',
  };
}

export const grantListing: CallListing = {
  key: juryKind,
  area: 'funding',
  name: { fr: 'Financement', en: 'Funding' },
  published: async (ctx) => (await publishedCalls(ctx)).map((call) => listedCall(call, ctx.now())),
};
