import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Role, Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { demoAddressSuffix, isDemoAddress } from './demo.rules.ts';
import { inForceOn } from './in-force.queries.ts';
import type { PeopleTables } from './tables.ts';

/** The other domains that RFC 2606 reserves. */
const exampleDomain = '[@.](example\\.(com|net|org)|example|test)$';

/**
 * SQL condition on the `people.person` row named `alias`. A demo account is fictitious, or has a `.invalid` address, or has
 * an example address and all its mandates from fictitious people. Every other account is real, as is a user appointed from
 * the command line: the journal tells, since that adds no mandate for somebody who held it already.
 */
export function demoAccount(alias: string): RawBuilder<boolean> {
  const person = sql.id(alias);
  return sql<boolean>`(case
    when ${person}.standing = 'fictitious' then true
    when exists (select from journal.entry
      where subject = 'people/person/' || ${person}.id::text and event = 'administrator.appointed') then false
    when ${person}.email like ${`%${demoAddressSuffix}`} then true
    when ${person}.email ~ ${exampleDomain} then (
      select bool_and(held.granted_by in (
        select played.id::text from people.mandate as played
        join people.person as player on player.id = played.person_id where player.standing = 'fictitious')) is true
      from people.mandate as held where held.person_id = ${person}.id)
    else false end)`;
}

export async function isDemoAccount(ctx: Pick<Ctx, 'db'>, personId: string | null): Promise<boolean> {
  const { rows } = await sql`
    select from people.person as person where id = ${personId} and ${demoAccount('person')}`.execute(ctx.db);
  return rows.length > 0;
}

export interface RealMandate {
  readonly id: string;
  readonly personId: string;
  readonly email: string;
  readonly endsOn: string | null;
  readonly grantedByDemo: boolean;
}

/** Every mandate, past or present, of a real account. */
export async function realMandates(ctx: Pick<Ctx, 'db'>): Promise<RealMandate[]> {
  const { rows } = await sql<RealMandate>`
    select mandate.id, person.id as "personId", person.email, mandate.ends_on as "endsOn",
      mandate.granted_by in (
        select granting.id::text from people.mandate as granting
        join people.person as granter on granter.id = granting.person_id
        where ${demoAccount('granter')}) as "grantedByDemo"
    from people.mandate as mandate join people.person as person on person.id = mandate.person_id
    where person.email is not null and not ${demoAccount('person')}
    order by person.email`.execute(ctx.db);
  return rows;
}

interface DemoVisit {
  readonly ctx: Pick<Ctx, 'db'>;
  readonly viewer: Viewer;
  readonly site: { readonly demo: boolean; readonly publicDemo?: boolean };
}

/** True when anybody could have signed in as this viewer. */
export async function isDemoVisitor({ ctx, viewer, site }: DemoVisit): Promise<boolean> {
  return site.demo && isDemoAccount(ctx, viewer.personId);
}

/** A local demo still shows the people whom it invited itself: its visitor typed their addresses. */
async function hiddenMandates(visit: DemoVisit): Promise<RealMandate[]> {
  if (!(await isDemoVisitor(visit))) return [];
  const real = await realMandates(visit.ctx);
  const hidden = new Set(
    real.filter((one) => visit.site.publicDemo || !one.grantedByDemo).map((one) => one.personId),
  );
  return real.filter((one) => hidden.has(one.personId));
}

/** The ids of the real accounts, and of their mandates, that a demo visitor may neither see nor change. Empty for anybody else. */
export async function hiddenFromDemo(visit: DemoVisit): Promise<ReadonlySet<string>> {
  return new Set((await hiddenMandates(visit)).flatMap((one) => [one.id, one.personId]));
}

/** The addresses of those accounts, to which a demo visitor may not write. */
export async function addressesHiddenFromDemo(visit: DemoVisit): Promise<ReadonlySet<string>> {
  return new Set((await hiddenMandates(visit)).map((one) => one.email));
}

/**
 * False when a demo visitor names a real account or, in a public demo, any real address: the mandate would outlive the
 * demo.
 */
export async function mayInvite(visit: DemoVisit, email: string): Promise<boolean> {
  return (await uninvitableAmong(visit, [email])).length === 0;
}

/** Those of these addresses that `mayInvite` refuses. */
export async function uninvitableAmong(visit: DemoVisit, addresses: readonly string[]): Promise<string[]> {
  const hidden = await addressesHiddenFromDemo(visit);
  const barsReal = visit.site.publicDemo && (await isDemoVisitor(visit));
  return addresses.filter((email) => hidden.has(email) || (barsReal && !isDemoAddress(email)));
}

/** A fictitious person whom a visitor of the demonstration may become, under one mandate. */
export interface Player {
  readonly mandateId: string;
  readonly name: string;
  readonly role: Role;
  readonly organisationName: string;
}

/** The mandates in force today of fictitious people, by name. */
export async function listPlayers(ctx: Pick<Ctx, 'db' | 'now'>): Promise<Player[]> {
  return ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.mandate as mandate')
    .innerJoin('people.person as person', 'person.id', 'mandate.person_id')
    .innerJoin('people.organisation as organisation', 'organisation.id', 'mandate.organisation_id')
    .select((select) => [
      'mandate.id as mandateId',
      select.fn.coalesce('person.name', select.val('')).as('name'),
      'mandate.role',
      'organisation.name as organisationName',
    ])
    .where('person.standing', '=', 'fictitious')
    .where(inForceOn(civilDay(ctx.now())))
    .orderBy('person.name')
    .orderBy('mandate.id')
    .execute();
}
