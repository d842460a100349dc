import { sql } from 'kysely';
import type { CallListing, ListedCall } from '#intake/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { callPath, callSubject, juryKind, type PlaceCall, phaseOf } from './call.rules.ts';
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

const publicChanges = [
  'edited',
  'questionnaire_published',
  'cancelled',
  'restored',
  'winners_published',
  'winners_unpublished',
].map((what) => `place_call.${what}`);

async function published(ctx: Ctx): Promise<ListedCall[]> {
  const calls = (await listCalls(ctx)).filter((one) => one.state !== 'draft');
  if (calls.length === 0) return [];
  const { rows } = await sql<{ subject: string; at: Date }>`
    select subject, max(at) as at from journal.entry
    where subject = any(${calls.map(callSubject)}::text[]) and event = any(${publicChanges}::text[]) group by subject`.execute(
    ctx.db,
  );
  const changes = new Map(rows.map(({ subject, at }) => [subject, at]));
  return calls.map((one) => ({ ...listedCall(one, ctx.now()), updatedAt: changes.get(callSubject(one)) }));
}

export const placeListing: CallListing = {
  key: juryKind,
  area: 'places',
  name: { fr: 'Place ou prix', en: 'Place or prize' },
  published,
};
