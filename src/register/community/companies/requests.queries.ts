// Who asks to see a company's pages, and which applicants say that they are that company.

import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { hasSecret } from '#people/public.ts';
import { claimLinkKind, surveyLinkKind } from '#register/actors/core/link-kinds.rules.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import type { AccessRequest } from './people.rules.ts';

/** Whom a claim link or a survey link was sent to. */
export interface LinkHolder extends Pick<AccessRequest, 'actorId' | 'email' | 'origin'> {
  readonly name: string | null;
}

/** Null for a link that is unknown, expired or nobody's in particular. A claim link counts after its correction was sent too. */
export async function findLinkHolder(
  ctx: Pick<Ctx, 'db' | 'now'>,
  token: string,
): Promise<LinkHolder | null> {
  const { rows } = await sql<LinkHolder>`
    select c.actor_id as "actorId", lower(contact.email) as email, null as name, 'claim' as origin
    from register.claim as c join register.claim_contact as contact on contact.claim_id = c.id
    where ${hasSecret(claimLinkKind, token, 'c')} and c.expires_at > ${ctx.now()}
    union all select c.actor_id, c.email, c.name, 'survey'
    from register.survey_link as l join register.contact as c on c.id = l.contact_id
    where ${hasSecret(surveyLinkKind, token, 'l')} and c.deleted_at is null and c.email is not null`.execute(
    ctx.db,
  );
  return rows[0] ?? null;
}

/** A company's requests that are kept, oldest first. */
export async function accessRequestsOf(
  { db }: Pick<Ctx, 'db'>,
  actorIds: readonly string[],
): Promise<(AccessRequest & { readonly state: 'waiting' | 'accepted' | 'refused' })[]> {
  const { rows } = await sql<AccessRequest & { state: 'waiting' | 'accepted' | 'refused' }>`
    select id, actor_id as "actorId", name, email, origin, at, state from register.access_request
    where actor_id = any(${actorIds}::uuid[]) order by at, id`.execute(db);
  return rows;
}

/** A request for access, or a proposed link to an applicant organisation. */
export interface Proposal {
  readonly id: string;
  /** Null for a request. */
  readonly organisationId: string | null;
  /** The profile that it was made for, which may have been merged since. */
  readonly actorId: string;
  readonly slug: string;
  readonly company: string;
  readonly website: string | null;
  /** The person's, or what the applicant typed for its organisation. */
  readonly name: string;
  readonly email: string | null;
  readonly origin: AccessRequest['origin'] | 'sign_up';
  readonly at: Date;
}

function proposals(ctx: Reader): RawBuilder<Proposal> {
  return sql`select w.id, w.organisation_id as "organisationId", w.actor_id as "actorId", a.slug, a.name as company, a.website,
      w.name, w.email, w.origin, w.at
    from (select id::text, null::uuid as organisation_id, actor_id, name, email, origin, at
        from register.access_request where state = 'waiting'
      union all select l.organisation_id || '.' || l.actor_id, l.organisation_id, l.actor_id, o.name, null, 'sign_up', l.at
        from register.applicant_link as l join people.organisation as o on o.id = l.organisation_id
        where l.state = 'proposed' and not exists (select from register.applicant_link
          where organisation_id = l.organisation_id and state = 'confirmed')) as w
    join register.actor as a on a.id = register.survivor(w.actor_id) where ${owned(ctx, 'a')} and a.state = 'listed'`;
}

/** Those that wait in the territory, oldest first. */
export async function readProposals(ctx: Reader): Promise<Proposal[]> {
  return (await sql<Proposal>`${proposals(ctx)} order by w.at, w.id`.execute(ctx.db)).rows;
}

/** An SQL value. */
export function proposalCount(ctx: Reader): RawBuilder<number> {
  return sql`(select count(*)::int from (${proposals(ctx)}) as proposal)`;
}
