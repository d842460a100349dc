import { sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Role } from '#kit/context/viewer.ts';

export interface NamedMandate {
  readonly id: string;
  readonly personId: string;
  readonly name: string;
  readonly role: Role;
  readonly organisationId: string;
  readonly organisation: string;
}

/** These mandates and those of these persons, ended ones included. An erased person has none. */
export async function namedMandates(ctx: Pick<Ctx, 'db'>, given: readonly string[]): Promise<NamedMandate[]> {
  const ids = given.filter(isId);
  const { rows } = await sql<NamedMandate>`
    select m.id, m.person_id as "personId", p.name, m.role, o.id as "organisationId", o.name as organisation
    from people.mandate as m
    join people.person as p on p.id = m.person_id
    join people.organisation as o on o.id = m.organisation_id
    where (m.id = any(${ids}::uuid[]) or m.person_id = any(${ids}::uuid[]))
      and p.name is not null and p.erased_at is null`.execute(ctx.db);
  return rows;
}
