import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { countHolders, deadAmong } from '#people/public.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { readContacts } from '../contacts/queries.ts';
import { companiesById } from './company.queries.ts';
import type { ListedCompany } from './company.rules.ts';
import {
  type Addressee,
  type CompanyPerson,
  duesAddressees,
  generalAddressees,
  peopleOf,
  type RoleHolder,
} from './people.rules.ts';

type ClockReader = Reader & Pick<Ctx, 'now'>;

/** By company, who has a role today in it or in one of its applicant organisations. */
async function readHolders(ctx: ClockReader, ids: readonly string[]): Promise<Map<string, RoleHolder[]>> {
  const today = civilDay(ctx.now());
  const { rows } = await sql<RoleHolder & { actorId: string }>`
    select register.survivor(own.actor_id) as "actorId", p.id as "personId", p.name, p.email, m.role,
      m.organisation_id as "organisationId"
    from (select id as actor_id, id as organisation_id from unnest(${ids}::uuid[]) as id
      union all select actor_id, organisation_id from register.applicant_link
        where actor_id = any(${ids}::uuid[]) and state = 'confirmed') as own
    join people.mandate as m using (organisation_id) join people.person as p on p.id = m.person_id
    where p.email is not null and m.starts_on <= ${today} and (m.ends_on is null or m.ends_on > ${today})
    order by p.name, m.id`.execute(ctx.db);
  return Map.groupBy(rows, (row) => row.actorId);
}

interface MemberAddress {
  readonly name: string | null;
  readonly email: string | null;
}

/** By company, the name and the address of its latest membership. */
async function readMembers({ db }: Reader, actorIds: readonly string[]): Promise<Map<string, MemberAddress>> {
  const { rows } = await sql<MemberAddress & { actorId: string }>`
    select distinct on (1) coalesce(a.survivor_id, a.id) as "actorId", m.name, m.email
    from register.membership as m join register.actor as a on a.id = m.actor_id
    where (a.id = any(${actorIds}::uuid[]) or a.survivor_id = any(${actorIds}::uuid[])) and m.deleted_at is null
    order by 1, m.year desc, m.id`.execute(db);
  return new Map(rows.map(({ actorId, ...member }) => [actorId, member]));
}

/** By company of the territory, its people, the main contact first. */
export async function readPeople(
  ctx: ClockReader,
  companies: readonly Pick<ListedCompany, 'id' | 'ids'>[],
): Promise<Map<string, CompanyPerson[]>> {
  const ids = companies.map((one) => one.id);
  const contacts = Map.groupBy(await readContacts(ctx, ids), (one) => one.actorId);
  const holders = await readHolders(
    ctx,
    companies.flatMap((one) => one.ids),
  );
  const members = await readMembers(ctx, ids);
  return new Map(
    ids.map((id) => {
      const { name = null, email = null } = members.get(id) ?? {};
      return [id, peopleOf(contacts.get(id) ?? [], holders.get(id) ?? [], email ? { name, email } : null)];
    }),
  );
}

/** By company of the territory, who gets this kind of mail. Mail about an application goes to its applicant's team. */
export async function companyAddressees(
  ctx: Reader,
  actorIds: readonly string[],
  kind: 'general' | 'dues',
): Promise<Map<string, Addressee[]>> {
  const contacts = Map.groupBy(await readContacts(ctx, actorIds), (one) => one.actorId);
  const members = kind === 'dues' ? await readMembers(ctx, actorIds) : null;
  const dead = await deadAmong(ctx, [...contacts.values(), ...(members?.values() ?? [])].flat());
  return new Map(
    actorIds.map((id) => {
      const own = (contacts.get(id) ?? []).filter((one) => !dead.has(one.email ?? ''));
      return [id, members ? duesAddressees(own, members.get(id) ?? null, dead) : generalAddressees(own)];
    }),
  );
}

/** Of the companies that these profiles stand for. */
export async function countManagers(ctx: Ctx, actorIds: readonly string[]): Promise<number> {
  const ids = (await companiesById(ctx, actorIds)).flatMap((one) => one.ids);
  return countHolders(ctx, ids, ['company_manager']);
}
