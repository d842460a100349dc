import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/ctx.ts';
import { demoAddressSuffix } from '../rules/demo.ts';

/**
 * SQL condition on the `people.person` row named `alias`: the person is fictitious, or has a `.invalid` address and was
 * not appointed from the command line. Every other account is real.
 */
export function demoAccount(alias: string): RawBuilder<boolean> {
  const person = sql.id(alias);
  return sql<boolean>`(${person}.standing = 'fictitious' or (
    coalesce(${person}.email, '') like ${`%${demoAddressSuffix}`} and not exists (
      select from people.mandate as appointed
      where appointed.person_id = ${person}.id and appointed.granted_by = 'command-line')))`;
}

/** SQL condition on a session or a link joined to its `person`: a demo one needs demo mode and a demo account. */
export function usableIn(demoMode: boolean, alias: 'session' | 'link'): RawBuilder<boolean> {
  const real = sql<boolean>`not ${sql.id(alias)}.demo`;
  return demoMode ? sql<boolean>`(${real} or ${demoAccount('person')})` : real;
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
