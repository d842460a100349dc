import { sql } from 'kysely';
import { civilDay } from '#kit/dates/instant.ts';
import type { ReadDb } from '#kit/db/database.ts';
import {
  type MergedPerson,
  mergedPeople,
  type PersonRow,
  profileSides,
  type Side,
  type StandingMerge,
} from './rules.ts';

export interface Separation {
  readonly companies: Readonly<
    Record<Side, { readonly id: string; readonly name: string; readonly slug: string }>
  >;
  /** Of both companies. */
  readonly profileIds: readonly string[];
  readonly mergedAt: Date;
  readonly people: readonly MergedPerson[];
}

/** The two companies that undoing this profile's merge would give, and their people. Null if it is not merged. */
export async function readSeparation(db: ReadDb, absorbedId: string, now: Date): Promise<Separation | null> {
  const { rows: merges } = await sql<StandingMerge & Pick<Separation, 'companies' | 'mergedAt'>>`
    select m.absorbed_id as "absorbedId", m.survivor_id as "survivorId", m.rank::int, m.at as "mergedAt",
      jsonb_build_object('absorbed', jsonb_build_object('id', a.id, 'name', a.name, 'slug', a.slug),
        'survivor', jsonb_build_object('id', s.id, 'name', s.name, 'slug', s.slug)) as companies
    from register.actor as s join register.actor as a on a.survivor_id = s.id join register.merge as m on m.absorbed_id = a.id
    where s.id = register.survivor(${absorbedId}::uuid)
      and not exists (select from register.merge_undo where merge_id = m.id)`.execute(db);
  const undone = merges.find((one) => one.absorbedId === absorbedId);
  if (!undone) return null;
  const profiles = profileSides(merges, undone);
  const profileIds = [...profiles.keys()];
  const { rows } = await sql<PersonRow>`
    select id, actor_id as "actorId", coalesce(name, email, phone) as name, email, null as role, first_merge::int as "firstMerge"
    from register.contact where actor_id = any(${profileIds}::uuid[]) and deleted_at is null
    union all select m.id, m.organisation_id, p.name, p.email, m.role, null
    from people.mandate as m join people.person as p on p.id = m.person_id
    where m.organisation_id = any(${profileIds}::uuid[]) and (m.ends_on is null or m.ends_on > ${civilDay(now)}::date)
    order by role nulls first, name, id`.execute(db);
  return {
    companies: undone.companies,
    mergedAt: undone.mergedAt,
    profileIds,
    people: mergedPeople(rows, profiles),
  };
}
