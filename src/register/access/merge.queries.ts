import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { CompanyRole } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Addressee } from '../companies/people.rules.ts';
import { owned, type Reader } from '../core/territory.queries.ts';

export interface UnreviewedAccess extends Addressee {
  readonly mandateId: string;
  readonly actorId: string;
  readonly role: CompanyRole;
  /** The names of their own profile, and of the one that the merge opened to them. */
  readonly from: string;
  readonly to: string;
}

/** The roles in force that a merge extended without anybody being asked. */
export async function readUnreviewedAccess(ctx: Reader & Pick<Ctx, 'now'>): Promise<UnreviewedAccess[]> {
  const { rows } = await sql<UnreviewedAccess>`
    select distinct on (m.id) m.id as "mandateId", a.id as "actorId", m.role, p.name, p.email, own.name as "from", other.name as "to"
    from register.merge_access as gained join register.merge on merge.id = gained.merge_id
    join people.mandate as m on m.id = gained.mandate_id join people.person as p on p.id = m.person_id
    join register.actor as own on own.id = m.organisation_id
    join register.actor as other on other.id = case own.id when merge.survivor_id then merge.absorbed_id else merge.survivor_id end
    join register.actor as a on a.id = coalesce(own.survivor_id, own.id)
    where gained.state = 'to_review' and a.state = 'listed' and ${owned(ctx, 'a')} and p.email is not null
      and (m.ends_on is null or m.ends_on > ${civilDay(ctx.now())}::date)
    order by m.id, merge.rank`.execute(ctx.db);
  return rows;
}
