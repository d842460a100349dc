// Links a membership that was entered before its organisation's profile. It keeps its typed name, in case the profile is undone.
import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { cached } from '#journal/public.ts';
import { ok, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import { those } from '#kit/http/route-line.ts';
import { findScope } from '#people/public.ts';
import { actorIndex } from '#register/actors/actors/finder.queries.ts';
import { isExactName } from '#register/actors/actors/identity-names.rules.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { cacheKey, owned, type Reader, territoriesCached } from '#register/actors/core/territory.queries.ts';
import { lockMemberships } from './actions.ts';

interface Link {
  readonly id: string;
  readonly organisation: string;
  readonly actorId: string;
}

const isUnlinked = sql`m.actor_id is null and m.organisation is not null and m.deleted_at is null`;

/** An import that came after the profile asked about it, and was told that the member is another. Ids start with their time. */
const wasDeclined = sql`exists (select from register.membership as own where own.holder = m.holder and own.actor_id is null
  and own.imported is not null and left(own.id::text, 13) > left(a.id::text, 13))`;

const hasThatYear = sql`exists (select from register.membership as other
  where other.actor_id = a.id and other.year = m.year and other.deleted_at is null)`;

/** Nobody is mailed about it. Answers how many were linked. */
async function storeLinks(tx: Tx, ctx: Pick<Ctx, 'territory'>, links: readonly Link[]): Promise<number> {
  if (links.length === 0) return 0;
  await lockMemberships(tx, ctx);
  const { rows } = await sql`update register.membership as m
    set actor_id = a.id, announced = case when m.paid then 'paid' else 'member' end
    from jsonb_to_recordset(${rowsAsJson(links)}::jsonb) as link (id uuid, organisation text, "actorId" uuid)
    join register.actor as a on a.id = link."actorId" and a.state = 'listed'
    where m.id = link.id and m.organisation = link.organisation and ${isUnlinked} and not ${wasDeclined} and not ${hasThatYear}
    returning m.id`.execute(tx);
  return rows.length;
}

/** In the transaction that adds profiles: the memberships whose name is that of exactly one. The job finds other spellings. */
export async function linkNamedMembers(tx: Tx, ctx: Pick<Ctx, 'territory'>): Promise<void> {
  const { rows } =
    await sql<Link>`select m.id, m.organisation, named.ids[1] as "actorId" from register.membership as m,
      lateral (select array_agg(id) as ids from register.actor where territory_id = m.territory_id
        and sort_name collate "C" = register.plain(m.organisation) and state = 'listed') as named
    where ${owned(ctx, 'm')} and ${isUnlinked} and cardinality(named.ids) = 1`.execute(tx);
  await storeLinks(tx, ctx, rows);
}

/** After profiles were withdrawn with their import. */
export async function unlinkWithdrawnMembers(tx: Tx, ctx: Pick<Ctx, 'territory'>): Promise<void> {
  await lockMemberships(tx, ctx);
  await sql`update register.membership as m set actor_id = null from register.actor as a
    where ${owned(ctx, 'm')} and m.organisation is not null and a.id = m.actor_id
      and a.state = 'withdrawn' and a.archive_reason is null`.execute(tx);
}

/** By the rule of the membership's form. */
const foundLinks = cached({
  dependsOn: ['register'],
  key: cacheKey,
  limit: territoriesCached,
  load: async (ctx: Reader): Promise<Link[]> => {
    const { rows } = await sql<Omit<Link, 'actorId'> & { year: number }>`
      select id, organisation, year from register.membership as m where ${owned(ctx, 'm')} and ${isUnlinked}`.execute(
      ctx.db,
    );
    const index = await actorIndex(ctx);
    const links = rows.flatMap((row) => {
      const { actor } = index.find({ name: row.organisation });
      if (!actor) return [];
      return { ...row, actorId: actor.id, isExact: isExactName(actor.name, row.organisation) };
    });
    // Of two members whose names fit one profile, only the one with its exact name is linked.
    const groups = Map.groupBy(links, ({ actorId, year }) => `${actorId} ${year}`);
    return [...groups.values()].flatMap((own) => (own.length > 1 ? own.filter((one) => one.isExact) : own));
  },
});

/** The job, for every way in which a profile appears or is renamed. */
export async function linkMembers(job: Ctx): Promise<void> {
  const { rows } = await sql<{ id: string }>`
    select distinct territory_id as id from register.membership as m where ${isUnlinked}`.execute(job.db);
  for (const { id } of rows) {
    const ctx = {
      ...job,
      territory: present(await findScope(job, 'territory', id), 'a membership has a territory'),
    };
    const links = await foundLinks(ctx);
    if (links.length === 0) continue;
    await runAction<number, never>(ctx, {
      allowed: those(registerPermissions, 'actor.edit'),
      once: null,
      events: (count) =>
        count === 0 ? [] : { event: 'memberships.changed', subject: 'register/memberships' },
      work: async (tx) => ok(await storeLinks(tx, ctx, links)),
    });
  }
}
