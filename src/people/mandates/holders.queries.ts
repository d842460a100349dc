import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Role } from '#kit/context/viewer.ts';
import { civilDay, timeZone } from '#kit/dates/instant.ts';
import { prepared } from '#kit/db/connection.ts';
import { among } from '#kit/db/parameters.ts';
import { inForceOn } from '../core/in-force.queries.ts';
import type { PeopleTables } from '../core/tables.ts';

/** Who holds a mandate of this role today, whatever the organisation: « Expert 2 » before « Expert 10 ». An erased name is null. */
export async function holdersOf(
  ctx: Pick<Ctx, 'db' | 'now'>,
  role: Role,
): Promise<{ readonly id: string; readonly name: string | null }[]> {
  const today = civilDay(ctx.now());
  return ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.person as person')
    .select(['person.id', 'person.name'])
    .where((where) =>
      where.exists(
        where
          .selectFrom('people.mandate as mandate')
          .whereRef('mandate.person_id', '=', 'person.id')
          .where('mandate.role', '=', role)
          .where('mandate.starts_on', '<=', today)
          .where((until) =>
            until.or([until('mandate.ends_on', 'is', null), until('mandate.ends_on', '>', today)]),
          )
          .select('mandate.id'),
      ),
    )
    .orderBy((order) => order.fn<number>('length', ['person.name']))
    .orderBy('person.name')
    .orderBy('person.id')
    .execute();
}

/** One person, and an organisation they serve or served under a mandate. */
export interface Served {
  readonly personId: string;
  readonly organisationId: string;
  readonly organisationName: string;
}

/** Every organisation these people ever held a mandate on, ended ones too: what a conflict of interest looks at. */
export async function servedBy(
  ctx: Pick<Ctx, 'db'>,
  personIds: readonly string[],
): Promise<readonly Served[]> {
  if (personIds.length === 0) return [];
  return ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.mandate as mandate')
    .innerJoin('people.organisation as organisation', 'organisation.id', 'mandate.organisation_id')
    .select([
      'mandate.person_id as personId',
      'organisation.id as organisationId',
      'organisation.name as organisationName',
    ])
    .distinct()
    .where('mandate.person_id', 'in', personIds)
    .execute();
}

/** One person of an organisation's team, under one mandate in force. `name` is null once the person is erased. */
export interface TeamMember {
  readonly mandateId: string;
  readonly personId: string;
  readonly name: string | null;
  readonly role: Role;
  readonly startsOn: string;
  readonly endsOn: string | null;
}

/** Who holds a mandate on this organisation today, oldest mandate first. */
export async function teamOf(ctx: Pick<Ctx, 'db' | 'now'>, organisationId: string): Promise<TeamMember[]> {
  return ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.mandate as mandate')
    .innerJoin('people.person as person', 'person.id', 'mandate.person_id')
    .select([
      'mandate.id as mandateId',
      'person.id as personId',
      'person.name',
      'mandate.role',
      'mandate.starts_on as startsOn',
      'mandate.ends_on as endsOn',
    ])
    .where('mandate.organisation_id', '=', organisationId)
    .where(inForceOn(civilDay(ctx.now())))
    .orderBy('mandate.starts_on')
    .orderBy('person.name')
    .execute();
}

/** A member as whoever keeps the team's mandates sees them. */
export interface InvitedMember extends TeamMember {
  readonly email: string | null;
  /** The first time they signed in since the mandate began; null for somebody who has not come yet. */
  readonly cameAt: Date | null;
}

/** Who holds or will hold a mandate on this organisation, and whether they came. For those who keep these mandates only. */
export async function invitedTeam(
  ctx: Pick<Ctx, 'db' | 'now'>,
  organisationId: string,
): Promise<InvitedMember[]> {
  const { rows } = await sql<InvitedMember>`
    select m.id as "mandateId", p.id as "personId", p.name, p.email, m.role, m.starts_on as "startsOn", m.ends_on as "endsOn",
      least(
        (select min(s.created_at) from people.session as s where s.person_id = p.id and s.created_at >= m.began),
        (select min(e.at) from journal.entry as e
          where e.subject = 'people/person/' || p.id::text and e.event = 'session.opened' and e.at >= m.began),
        (select min(u.used_at) from people.sign_in_link as l join people.sign_in_link_use as u on u.token_hash = l.token_hash
          where l.person_id = p.id and u.used_at >= m.began)) as "cameAt"
    from (select *, starts_on::timestamp at time zone ${timeZone()}::text as began from people.mandate) as m join people.person as p on p.id = m.person_id
    where m.organisation_id = ${organisationId} and (m.ends_on is null or m.ends_on > ${civilDay(ctx.now())}::date)
    order by m.role desc, m.starts_on, p.name, m.id`.execute(ctx.db);
  return rows;
}

/** Who may have acted for this organisation on these days: a mandate ended on the first still served that morning. */
export function teamBetween(ctx: Pick<Ctx, 'db'>, organisationId: string, first: string, last: string) {
  return ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.mandate')
    .select(['person_id as personId', 'role'])
    .where('organisation_id', '=', organisationId)
    .where('starts_on', '<=', last)
    .where((where) => where.or([where('ends_on', 'is', null), where('ends_on', '>=', first)]))
    .execute();
}

/**
 * The e-mail addresses of those who hold a role today, on one organisation or on any: where a reminder goes. Whoever has no address is
 * absent. Never for a page.
 */
export async function addressesOfRole(
  ctx: Pick<Ctx, 'db' | 'now'>,
  role: Role,
  organisationId?: string,
): Promise<string[]> {
  const rows = await addressesOfHolders(ctx, organisationId === undefined ? null : [organisationId], [role]);
  return [...new Set(rows.map((one) => one.email))];
}

/** The same for several roles on several organisations (null: on any), in one statement. */
export function addressesOfHolders(
  ctx: Pick<Ctx, 'db' | 'now'>,
  organisationIds: readonly string[] | null,
  roles: readonly Role[],
) {
  return ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.mandate as mandate')
    .innerJoin('people.person as person', 'person.id', 'mandate.person_id')
    .select(['person.email', 'person.name', 'mandate.role', 'mandate.organisation_id as organisationId'])
    .where('mandate.role', 'in', roles)
    .where(inForceOn(civilDay(ctx.now())))
    .where('person.email', 'is not', null)
    .$if(organisationIds !== null, (query) =>
      query.where(among('mandate.organisation_id', organisationIds ?? [])),
    )
    .$narrowType<{ email: string }>()
    .orderBy('person.email')
    .modifyEnd(prepared)
    .execute();
}

/** The same addresses, by organisation. */
export async function addressesByOrganisation(
  ctx: Pick<Ctx, 'db' | 'now'>,
  organisationIds: readonly string[],
  roles: readonly Role[],
): Promise<ReadonlyMap<string, string[]>> {
  const holders = await addressesOfHolders(ctx, [...new Set(organisationIds)], roles);
  const groups = Map.groupBy(holders, (one) => one.organisationId);
  return new Map([...groups].map(([id, group]) => [id, group.map((one) => one.email)]));
}
