import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { compareTexts } from '#kit/cache/sorted-rows.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { cachedRows, type Those } from '#register/actors/core/cache.queries.ts';
import {
  cacheKey,
  owned,
  type Reader,
  territoriesCached,
  territoryOf,
} from '#register/actors/core/territory.queries.ts';
import type { Colleague, FollowUp } from './follow-up.rules.ts';
import { contactIsKept } from './queries.ts';

interface ClockReader extends Reader {
  now(): Date;
}

const teamOn = cached({
  dependsOn: ['people'],
  key: cacheKey,
  limit: territoriesCached,
  load: async (ctx: Reader, day: string): Promise<readonly Colleague[]> => {
    const { rows } = await sql<Colleague>`
      select distinct p.id, p.name from people.mandate as m join people.person as p on p.id = m.person_id
      where m.organisation_id = ${territoryOf(ctx)} and m.role in ('territory_lead', 'territory_editor')
        and m.starts_on <= ${day}::date and (m.ends_on is null or m.ends_on > ${day}::date) and p.name is not null
      order by p.name, p.id`.execute(ctx.db);
    return rows;
  },
});

/** Those to whom a follow-up can be given. */
export function readTeam(ctx: ClockReader): Promise<readonly Colleague[]> {
  return teamOn(ctx, civilDay(ctx.now()));
}

/** `id` is the organisation's, as the cache needs. */
interface OpenRow extends Omit<FollowUp, 'actorId' | 'owner'> {
  readonly noteId: string;
  readonly ownerId: string | null;
}

const openRows = cachedRows(
  async (ctx: Reader, those: Those): Promise<OpenRow[]> => {
    const { rows } = await sql<OpenRow>`
      select a.id, a.rank, a.slug, a.name as "actorName", r.id as "noteId", r.body, r.contact_id as "contactId",
        r.due_on::text as "dueOn", r.owner_id as "ownerId"
      from register.note as r join register.actor as origin on origin.id = r.actor_id
      join register.actor as a on a.id = coalesce(origin.survivor_id, origin.id)
      where r.due_on is not null and r.done_on is null and r.deleted_at is null and ${contactIsKept}
        and a.state = 'listed' and ${owned(ctx, 'a')} and ${those('a.id')}
        and (${those('r.actor_id')} or r.actor_id in (select id from register.actor where survivor_id is not null))`.execute(
      ctx.db,
    );
    return rows;
  },
  { compare: (a, b) => compareTexts(a.dueOn, b.dueOn) || compareTexts(a.noteId + a.id, b.noteId + b.id) },
);

/** The open follow-ups of the territory, or of some organisations, the earliest first. For the team only. */
export async function readFollowUps(ctx: ClockReader, actorIds?: readonly string[]): Promise<FollowUp[]> {
  const wanted = actorIds && new Set(actorIds);
  const rows = (await openRows(ctx)).filter((row) => wanted?.has(row.id) ?? true);
  const team = new Map((rows.length === 0 ? [] : await readTeam(ctx)).map((one) => [one.id, one]));
  return rows.map(({ id, noteId, rank, slug, actorName, body, contactId, dueOn, ownerId }) => ({
    id: noteId,
    actorId: id,
    rank,
    slug,
    actorName,
    body,
    contactId,
    dueOn,
    owner: team.get(ownerId ?? '') ?? null,
  }));
}

export async function hasFollowUps(ctx: Reader): Promise<boolean> {
  return (await openRows(ctx)).length > 0;
}
