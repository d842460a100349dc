import { sql } from 'kysely';
import type { CallListing, CallPhase, ListedCall } from '#intake/public.ts';
import { exampleId } from '#kit/base/ids.ts';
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
  const phase = phases[callDoor(call, now).kind];
  // The real call of 2014 had no deadline. The example leaves it open, so that a visitor can try applying.
  const isRehearsal = phase === 'open' && id === exampleId(`edition/${slug}/${call.version}`);
  return {
    id,
    path: `/appels/${slug}`,
    title: name,
    organiser: null,
    territoryId: null,
    phase,
    opensOn: opens,
    closesOn: closes,
    closesAt: content.closesAt,
    text: content.regulation ?? null,
    keywords: content.territory,
    publishedAt: null,
    isRehearsal,
    isKeptOpen: isRehearsal,
  };
}

/** Each has the id and the date of its first version. */
async function published(ctx: Ctx): Promise<ListedCall[]> {
  const calls = await listCalls(ctx);
  if (calls.length === 0) return [];
  const { rows } = await sql<{ slug: string; id: string; at: Date; last: Date }>`
    select distinct on (slug) slug, id, added_at as at, max(added_at) over (partition by slug) as last
    from label.edition where organisation_id is null
    order by slug, version`.execute(ctx.db);
  const firsts = new Map(
    rows.map(({ slug, id, at, last }) => [slug, { id, publishedAt: at, updatedAt: last }]),
  );
  return calls.map((call) => ({ ...listedCall(call, ctx.now()), ...firsts.get(call.slug) }));
}

export const labelListing: CallListing = {
  key: 'labels',
  area: 'labels',
  name: { fr: 'Label', en: 'Label' },
  published,
};
