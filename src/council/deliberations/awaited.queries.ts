import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';

interface ConvenedAssembly {
  readonly organisationId: string;
  readonly name: string;
}

/** The public assemblies that are convened on a subject, and have yet to decide. Rehearsals do not count. */
export async function assembliesToVote(ctx: Pick<Ctx, 'db'>, subject: string): Promise<ConvenedAssembly[]> {
  const { rows } = await sql<ConvenedAssembly>`
    select distinct a.organisation_id as "organisationId", a.name from council.item as i
    join council.sitting as s on s.id = i.sitting_id join council.assembly as a on a.id = s.assembly_id
    where i.subject = ${subject} and a.open_to = 'everybody' and s.standing = 'real'
      and s.state in ('convened', 'opened', 'suspended') and i.state not in ('withdrawn', 'postponed')
      and not exists (select from council.deliberation where item_id = i.id)
    order by a.name`.execute(ctx.db);
  return rows;
}
