import { sql } from 'kysely';
import { isWithdrawn } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { addressesOf, mainOrganisation, personName, teamOf } from '#people/public.ts';
import type { OpenTo, ProfileName } from '../law/profile.rules.ts';
import type { AssemblyNow, SubstituteSeen } from '../model/assembly.rules.ts';
import type { ConvocationTables } from '../model/convocation.tables.ts';
import type { NamedSource } from '../model/deliberation.rules.ts';
import type { DeliberationTables } from '../model/deliberation.tables.ts';
import type { MemberTables, ProfileTables } from '../model/member.tables.ts';
import { renewalOn } from '../model/renewal.rules.ts';
import type { SeatNow } from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import type { AssemblyDescribed } from './assembly.rules.ts';
import { readRules } from './profile.queries.ts';
import { readRenewals, seatsOn } from './renewals.queries.ts';

export interface OwnAssembly {
  readonly id: string;
  readonly name: string;
  readonly profile: ProfileName;
  readonly siret: string | null;
  readonly siretSource: NamedSource | null;
}

/** The assembly of an organisation, or null: what a secretariat acts on without naming it. */
export async function assemblyOfOrganisation(
  ctx: Pick<Ctx, 'db'>,
  organisationId: string,
): Promise<OwnAssembly | null> {
  const row = await ctx.db
    .withTables<DeliberationTables>()
    .selectFrom('council.assembly')
    .select(['id', 'name', 'profile', 'siret', 'siret_source as siretSource'])
    .where('organisation_id', '=', organisationId)
    .executeTakeFirst();
  return row ?? null;
}

/** The assemblies whose members are fictitious: what they do is marked so wherever it is told. Ids. */
export async function fictitiousAssemblies(db: ReadDb): Promise<ReadonlySet<string>> {
  const rows = await db
    .withTables<CouncilTables>()
    .selectFrom('council.political_group')
    .select('assembly_id')
    .distinct()
    .where('standing', '=', 'fictitious')
    .execute();
  return new Set(rows.map((row) => row.assembly_id));
}

/** The assembly with its groups and every holding, past and to come, by seat then by day. Its seats are those of `day`, else the latest. */
export async function readAssembly(db: ReadDb<MemberTables>, id: string, day?: string): Promise<AssemblyNow> {
  const row = await db
    .selectFrom('council.assembly')
    .select(['slug', 'name', 'organisation_id as organisationId', 'profile'])
    .select(seatsOn(day ?? '9999-12-31').as('seats'))
    .where('id', '=', id)
    .executeTakeFirstOrThrow();
  const groups = await db
    .selectFrom('council.political_group')
    .select(['id', 'rank', 'name', 'standing'])
    .where('assembly_id', '=', id)
    .orderBy('rank')
    .execute();
  const holdings = await db
    .selectFrom('council.seat as seat')
    .select((select) => [
      'seat.id',
      'seat.number',
      'seat.group_id as groupId',
      'seat.person_id as personId',
      'seat.starts_on as startsOn',
      'seat.ends_on as endsOn',
      'seat.begun_by as begunBy',
      'seat.ended_by as endedBy',
      select
        .selectFrom('council.presence_event as seen')
        .select(sql<Date | null>`max(seen.at)`.as('at'))
        .whereRef('seen.seat_id', '=', 'seat.id')
        .as('seenAt'),
    ])
    .where('seat.assembly_id', '=', id)
    .whereRef('seat.ends_on', 'is distinct from', 'seat.starts_on')
    .orderBy('seat.number')
    .orderBy('seat.starts_on')
    .execute();
  return {
    id,
    ...row,
    renewals: await readRenewals(db, id),
    substitutes: await readSubstitutes(db, id),
    standing: groups.some((group) => group.standing === 'fictitious') ? 'rehearsal' : 'real',
    groups: groups.map(({ standing: _, ...group }) => group),
    holdings: holdings.map(({ seenAt, ...one }) => ({
      ...one,
      seenOn: seenAt === null ? null : civilDay(seenAt),
    })),
  };
}

async function readSubstitutes(db: ReadDb<MemberTables>, id: string): Promise<SubstituteSeen[]> {
  const rows = await db
    .selectFrom('council.substitute as named')
    .select((select) => [
      'named.id',
      'named.number',
      'named.person_id as personId',
      'named.starts_on as startsOn',
      'named.ends_on as endsOn',
      'named.ended_by as endedBy',
      select
        .selectFrom('council.presence_event as seen')
        .select(sql<Date | null>`max(seen.at)`.as('at'))
        .whereRef('seen.substitute_id', '=', 'named.id')
        .as('seenAt'),
    ])
    .where('named.assembly_id', '=', id)
    .whereRef('named.ends_on', 'is distinct from', 'named.starts_on')
    .orderBy('named.number')
    .orderBy('named.starts_on')
    .execute();
  return rows.map(({ seenAt, ...one }) => ({ ...one, seenOn: seenAt === null ? null : civilDay(seenAt) }));
}

/** A member in office, as the one who convenes needs them: name and address are null where unknown or erased. */
export interface ConvenedMember {
  readonly seatId: string;
  readonly number: number;
  readonly personId: string;
  readonly name: string | null;
  readonly email: string | null;
}

/** The members who hold these seats, with their addresses. For the secretariat alone. */
export async function readMembers(
  db: ReadDb,
  seats: readonly Pick<SeatNow, 'id' | 'number' | 'personId'>[],
): Promise<ConvenedMember[]> {
  const people = seats.map((seat) => seat.personId);
  const names = await personName({ db }, people);
  const emails = await addressesOf({ db }, people);
  return seats.map(({ id, number, personId }) => ({
    seatId: id,
    number,
    personId,
    name: names.get(personId) ?? null,
    email: emails.get(personId) ?? null,
  }));
}

/** The members in office of an assembly on that civil day, by number of seat. */
export async function membersInOffice(
  db: ReadDb,
  assemblyId: string,
  today: string,
): Promise<ConvenedMember[]> {
  const seats = await db
    .withTables<ConvocationTables>()
    .selectFrom('council.seat')
    .select(['id', 'number', 'person_id as personId'])
    .where('assembly_id', '=', assemblyId)
    .where('starts_on', '<=', today)
    .where((where) => where.or([where('ends_on', 'is', null), where('ends_on', '>', today)]))
    .orderBy('number')
    .execute();
  return readMembers(db, seats);
}

/** The seat of the president today: the chair of each item until the council chooses another; null when none is known. */
export async function presidentSeat(
  db: ReadDb,
  organisationId: string,
  seats: readonly Pick<SeatNow, 'id' | 'personId'>[],
  at: Date,
): Promise<string | null> {
  const team = await teamOf({ db, now: () => at }, organisationId);
  const president = team.find((one) => one.role === 'council_president')?.personId ?? null;
  return seats.find((seat) => seat.personId === president)?.id ?? null;
}

/** The number that the next convocation of this assembly takes in its register. The caller holds the assembly's row. */
export async function nextConvocationNumber(db: ReadDb, assemblyId: string): Promise<number> {
  const row = await db
    .withTables<ConvocationTables>()
    .selectFrom('council.convocation')
    .select(({ fn }) => fn.max('number').as('last'))
    .where('assembly_id', '=', assemblyId)
    .executeTakeFirst();
  return (row?.last ?? 0) + 1;
}

export const groupDescriptionKind = 'council/group-description';

export interface DescriptionHead {
  readonly id: string;
  readonly title: string;
  readonly isWithdrawn: boolean;
}

/** An assembly's descriptions of its groups, the withdrawn ones too. */
export async function listDescriptions(ctx: Pick<Ctx, 'db'>, assemblyId: string): Promise<DescriptionHead[]> {
  const { rows } = await sql<DescriptionHead>`
    select id, source ->> 'title' as title, ${isWithdrawn(groupDescriptionKind, 'description.id')} as "isWithdrawn"
    from council.group_description as description where assembly_id = ${assemblyId} order by key`.execute(
    ctx.db,
  );
  return rows;
}

/** The assembly being read with its groups as each source describes them; null when none was entered. */
export async function findAssembly(
  ctx: Pick<Ctx, 'db' | 'council' | 'now'>,
  slug?: string,
): Promise<AssemblyDescribed | null> {
  const db = ctx.db.withTables<DeliberationTables>();
  let query = db.selectFrom('council.assembly').selectAll();
  query =
    slug === undefined
      ? query.where('organisation_id', '=', ctx.council?.id ?? null)
      : query.where('slug', '=', slug);
  const assembly = await query.executeTakeFirst();
  if (!assembly) return null;
  const descriptions = await db
    .selectFrom('council.group_description')
    .selectAll()
    .where('assembly_id', '=', assembly.id)
    .where(({ not }) => not(isWithdrawn(groupDescriptionKind, 'group_description.id')))
    // The account without a date first: the dated description is what it is read against.
    .orderBy('as_of', (order) => order.asc().nullsFirst())
    .orderBy('key')
    .execute();
  const groups = await db
    .selectFrom('council.described_group as g')
    .innerJoin('council.group_description as d', 'd.id', 'g.description_id')
    .leftJoin('council.described_group as target', 'target.id', 'g.mapped_to')
    .select(['g.id', 'g.description_id', 'g.name', 'g.leaning', 'g.seats', 'g.mapped_to'])
    .select(['g.mapping_mark', 'target.name as mapped_name'])
    .where('d.assembly_id', '=', assembly.id)
    .orderBy('g.rank')
    .execute();
  const { quorum } = await readRules(ctx.db.withTables<ProfileTables>(), assembly);
  const renewal = renewalOn(await readRenewals(db, assembly.id), civilDay(ctx.now()));
  return {
    id: assembly.id,
    quorum,
    slug: assembly.slug,
    organisationId: assembly.organisation_id,
    name: assembly.name,
    seats: renewal?.seats ?? assembly.seats,
    ...(renewal && { renewedOn: renewal.startsOn }),
    siret: assembly.siret,
    siretSource: assembly.siret_source,
    descriptions: descriptions.map((one) => ({
      key: one.key,
      asOf: one.as_of,
      note: { fr: one.note_fr, en: one.note_en },
      source: one.source,
      groups: groups
        .filter((group) => group.description_id === one.id)
        .map((group) => ({
          id: group.id,
          name: group.name,
          leaning: group.leaning,
          seats: group.seats,
          mappedTo: group.mapped_to,
          mappedName: group.mapped_name,
          mappingMark: group.mapping_mark,
        })),
    })),
  };
}

/** An assembly under the id of its organisation. */
export interface AssemblyScope extends Scope {
  readonly name: string;
  readonly seats: number;
  readonly openTo: OpenTo;
}

/** Every assembly, closed committees included: the main one, then by name. */
export async function listAssemblies(ctx: Pick<Ctx, 'db' | 'now'>): Promise<AssemblyScope[]> {
  const main = await mainOrganisation(ctx, 'council');
  const rows = await ctx.db
    .withTables<CouncilTables>()
    .selectFrom('council.assembly')
    .select(['organisation_id as id', 'slug', 'name', 'open_to as openTo'])
    .select(seatsOn(civilDay(ctx.now())).as('seats'))
    .orderBy('name')
    .orderBy('slug')
    .execute();
  return rows
    .map((row) => ({ ...row, main: row.id === main?.id }))
    .sort((a, b) => Number(b.main) - Number(a.main));
}

// A record never changes assembly, so a full hall costs one look-up. Kept per database handle.
const owners = new WeakMap<object, Map<string, Scope>>();

/** The organisation whose assembly holds this sitting or deliberation; null when there is no such record. */
export async function findOwner(
  ctx: Pick<Ctx, 'db'>,
  table: 'council.sitting' | 'council.deliberation',
  slug: string,
): Promise<Scope | null> {
  const known = owners.get(ctx.db) ?? new Map<string, Scope>();
  owners.set(ctx.db, known);
  const key = `${table}/${slug}`;
  const cached = known.get(key);
  if (cached) return cached;
  const { rows } = await sql<Scope & { isPublic: boolean }>`
    select a.organisation_id as id, a.slug, a.open_to = 'everybody' as "isPublic",
      exists (select from people.main_organisation where organisation_id = a.organisation_id) as main
    from ${sql.table(table)} r join council.assembly a on a.id = r.assembly_id where r.slug = ${slug}`.execute(
    ctx.db,
  );
  const [owner = null] = rows;
  // A closed committee's record must cost the same as one that does not exist.
  if (owner?.isPublic) known.set(key, owner);
  return owner;
}
