import { sql } from 'kysely';
import type { CallListing, CallPhase, ListedCall } from '#intake/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type CallDoor, callDoor } from './opening-period.rules.ts';
import { type Call, listCalls } from './queries.ts';

const phases: Readonly<Record<CallDoor['kind'], CallPhase>> = {
  open: 'open',
  to_come: 'to_come',
  closed: 'closed',
  not_known: 'undated',
};

export function listedCall(call: Call, now: Date): ListedCall {
  const { id, slug, name, opens, closes, content } = call;
  return {
    id,
    path: `/appels/${slug}`,
    title: name,
    organiser: null,
    territoryId: null,
    phase: phases[callDoor(call, now).kind],
    opensOn: opens,
    closesOn: closes,
    closesAt: content.closesAt,
    text: content.regulation ?? null,
    keywords: content.territory,
    publishedAt: null,
    isRehearsal: false,
  };
}

/** Each has the id and the date of its first version. */
async function published(ctx: Ctx): Promise<ListedCall[]> {
  const calls = await listCalls(ctx);
  if (calls.length === 0) return [];
  const { rows } = await sql<{ slug: string; id: string; at: Date }>`
    select distinct on (slug) slug, id, added_at as at from label.edition where organisation_id is null
    order by slug, version`.execute(ctx.db);
  const firsts = new Map(rows.map(({ slug, id, at }) => [slug, { id, publishedAt: at }]));
  return calls.map((call) => ({ ...listedCall(call, ctx.now()), ...firsts.get(call.slug) }));
}

export const labelListing: CallListing = {
  key: 'labels',
  area: 'labels',
  name: { fr: 'Label', en: 'Label' },
  published,
};
