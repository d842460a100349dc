import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { hasSecret } from '#people/public.ts';
import { needLinkKind } from '#register/actors/core/link-kinds.rules.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { type Need, type NeedKind, noticeLimit } from '#register/actors/needs/need.rules.ts';
import { purchaseEndingNeed } from '#register/actors/needs/purchase.queries.ts';
import { readNeeds } from '#register/actors/needs/queries.ts';

export interface NeedLink {
  readonly actorId: string;
  readonly actorName: string;
  readonly contactId: string;
  /** Those that the mail was about, as they are now. */
  readonly needs: readonly Need[];
}

/** Null for a link that is unknown or expired, whose contact has left, or whose company is no longer listed. */
export async function findNeedLink(ctx: Reader & Pick<Ctx, 'now'>, token: string): Promise<NeedLink | null> {
  const { rows } = await sql<Omit<NeedLink, 'needs'> & { kinds: NeedKind[] }>`
    select a.id as "actorId", a.name as "actorName", c.id as "contactId", to_jsonb(link.kinds) as kinds
    from register.need_link as link join register.contact as c on c.id = link.contact_id and c.deleted_at is null
    join register.actor as a on a.id = register.survivor(c.actor_id)
    where ${hasSecret(needLinkKind, token)} and link.expires_at > ${ctx.now()} and c.email = link.email
      and a.state = 'listed' and ${owned(ctx, 'a')}`.execute(ctx.db);
  const [row] = rows;
  if (!row) return null;
  const { kinds, ...link } = row;
  const stored = (await readNeeds(ctx, [link.actorId])).get(link.actorId)?.needs ?? [];
  return { ...link, needs: stored.filter((need) => kinds.includes(need.kind)) };
}

/** A company that has not been asked about needs that end soon. */
export interface DueCompany {
  readonly id: string;
  readonly name: string;
  readonly territory: Scope;
  readonly needIds: readonly string[];
  readonly kinds: readonly NeedKind[];
}

const companiesAtOnce = 200;

/** In every territory. One without an address waits until it has one. */
export async function dueCompanies(ctx: Pick<Ctx, 'db' | 'now'>): Promise<DueCompany[]> {
  const today = civilDay(ctx.now());
  const { rows } = await sql<DueCompany>`
    select a.id, a.name, jsonb_agg(n.id) as "needIds", jsonb_agg(n.kind) as kinds,
      jsonb_build_object('id', t.id, 'slug', t.slug, 'main', t.id = register.main_territory()) as territory
    from register.standing_need as n join register.actor as a on a.id = n.actor_id
    join people.organisation as t on t.id = a.territory_id
    where n.ends_on between ${today}::date and ${noticeLimit(today)}::date and n.asked_for is distinct from n.ends_on
      and ${purchaseEndingNeed} is null
      and a.state = 'listed' and (a.active_until is null or a.active_until collate "C" > ${today}::text)
      and a.id in (select coalesce(own.survivor_id, own.id) from register.contact as c
        join register.actor as own on own.id = c.actor_id where c.email is not null and c.deleted_at is null)
    group by a.id, t.id order by a.id limit ${companiesAtOnce}`.execute(ctx.db);
  return rows;
}
