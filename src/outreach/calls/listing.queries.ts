import type { CallListing, ListedCall } from '#intake/public.ts';
import { callPath, juryKind, type PlaceCall, phaseOf } from './call.rules.ts';
import { listCalls } from './queries.ts';

export function listedCall(call: PlaceCall, now: Date): ListedCall {
  const { id, title, text, owner, opensOn, closesOn } = call;
  return {
    id,
    path: callPath(call),
    title,
    organiser: owner.name,
    territoryId: owner.kind === 'territory' ? owner.id : null,
    phase: phaseOf(call, now),
    opensOn,
    closesOn,
    closesAt: call.closesAt,
    text,
    publishedAt: call.publishedAt ?? null,
    isRehearsal: false,
  };
}

export const placeListing: CallListing = {
  key: juryKind,
  area: 'places',
  name: { fr: 'Place ou prix', en: 'Place or prize' },
  published: async (ctx) =>
    (await listCalls(ctx)).filter((one) => one.state !== 'draft').map((one) => listedCall(one, ctx.now())),
};
