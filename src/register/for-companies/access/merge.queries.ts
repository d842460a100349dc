import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { CompanyRole } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import type { Addressee } from '#register/community/companies/people.rules.ts';

export interface UnreviewedAccess extends Addressee {
  readonly mandateId: string;
  readonly actorId: string;
  /** The profile in which they had the role. */
  readonly profileId: string;
  readonly role: CompanyRole;
  /** The names of their own profile, and of the one that the merge opened to them. */
  readonly from: string;
  readonly to: string;
}

/** The roles that the upgrade ended because a merge had extended them without anybody being asked. */
export async function readUnreviewedAccess(ctx: Reader & Pick<Ctx, 'now'>): Promise<UnreviewedAccess[]> {
  const { rows } = await sql<UnreviewedAccess>`
    select distinct on (m.id) m.id as "mandateId", a.id as "actorId", own.id as "profileId", m.role, p.name, p.email, own.name as "from", other.name as "to"
    from register.merge_access as gained join register.merge on merge.id = gained.merge_id
    join people.mandate as m on m.id = gained.mandate_id join people.person as p on p.id = m.person_id
    join register.actor as own on own.id = m.organisation_id
    join register.actor as other on other.id = case own.id when merge.survivor_id then merge.absorbed_id else merge.survivor_id end
    join register.actor as a on a.id = coalesce(own.survivor_id, own.id)
    where gained.state = 'suspended' and a.state = 'listed' and ${owned(ctx, 'a')} and p.email is not null
      and not exists (select from people.mandate as held where (held.person_id, held.organisation_id) = (p.id, own.id)
        and (held.ends_on is null or held.ends_on > ${civilDay(ctx.now())}::date))
    order by m.id, merge.rank`.execute(ctx.db);
  return rows;
}
