import { sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Role } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { PeopleTables } from '../core/tables.ts';
import { type MandateState, mandateState } from './rules.ts';

/** A mandate with who holds it; `name` and `email` are null once the person is erased. */
export interface MandateHeld {
  readonly id: string;
  readonly personId: string;
  readonly name: string | null;
  readonly email: string | null;
  readonly role: Role;
  readonly organisationId: string;
  readonly organisationName: string;
  readonly startsOn: string;
  readonly endsOn: string | null;
  readonly state: MandateState;
}

/** Every mandate, ended ones too, of one organisation or of all: by organisation, role, then name. */
export async function listMandates(
  ctx: Pick<Ctx, 'db' | 'now'>,
  organisationId: string | null,
): Promise<MandateHeld[]> {
  const rows = await mandates(ctx)
    .$if(organisationId !== null, (query) =>
      query.where('mandate.organisation_id', '=', organisationId ?? ''),
    )
    .orderBy('organisation.name')
    .orderBy('mandate.role')
    .orderBy('mandate.starts_on')
    // « Siège 2 » before « Siège 10 »: shorter first, then by letter.
    .orderBy((order) => order.fn<number>('length', ['person.name']))
    .orderBy('person.name')
    .orderBy('mandate.id')
    .execute();
  return rows.map((row) => ({ ...row, state: mandateState(row, civilDay(ctx.now())) }));
}

/** The mandates of one person, ended ones too. */
export async function mandatesOfPerson(
  ctx: Pick<Ctx, 'db' | 'now'>,
  personId: string,
): Promise<MandateHeld[]> {
  const rows = await mandates(ctx).where('person.id', '=', personId).orderBy('mandate.role').execute();
  return rows.map((row) => ({ ...row, state: mandateState(row, civilDay(ctx.now())) }));
}

/** The current and future mandates of each role and organisation in which one ends by this day. */
export async function mandatesEndingBy(ctx: Pick<Ctx, 'db' | 'now'>, day: string): Promise<MandateHeld[]> {
  const today = civilDay(ctx.now());
  const rows = await mandates(ctx)
    .where(sql<boolean>`(mandate.ends_on is null or mandate.ends_on > ${today})
      and (mandate.organisation_id, mandate.role) in
        (select organisation_id, role from people.mandate where ends_on > ${today} and ends_on <= ${day})`)
    .orderBy('mandate.id')
    .execute();
  return rows.map((row) => ({ ...row, state: mandateState(row, today) }));
}

/** One mandate, or null. */
export async function findMandate(ctx: Pick<Ctx, 'db' | 'now'>, id: string): Promise<MandateHeld | null> {
  if (!isId(id)) return null;
  const row = await mandates(ctx).where('mandate.id', '=', id).executeTakeFirst();
  return row ? { ...row, state: mandateState(row, civilDay(ctx.now())) } : null;
}

function mandates(ctx: Pick<Ctx, 'db'>) {
  return ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.mandate as mandate')
    .innerJoin('people.person as person', 'person.id', 'mandate.person_id')
    .innerJoin('people.organisation as organisation', 'organisation.id', 'mandate.organisation_id')
    .select([
      'mandate.id',
      'person.id as personId',
      'person.name',
      'person.email',
      'mandate.role',
      'organisation.id as organisationId',
      'organisation.name as organisationName',
      'mandate.starts_on as startsOn',
      'mandate.ends_on as endsOn',
    ]);
}

/** True when no other administrator is in force without an end: nobody could give a mandate any more. */
export async function isLastAdministrator(ctx: Pick<Ctx, 'db' | 'now'>, mandateId: string): Promise<boolean> {
  const rows = await ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.mandate')
    .select('id')
    .where('role', '=', 'administrator')
    .where('starts_on', '<=', civilDay(ctx.now()))
    .where('ends_on', 'is', null)
    .execute();
  return rows.every((row) => row.id === mandateId);
}

/** True once anybody has held an administrator's mandate. */
export async function hasAdministrator(ctx: Pick<Ctx, 'db'>): Promise<boolean> {
  const mandate = await ctx.db
    .withTables<PeopleTables>()
    .selectFrom('people.mandate')
    .select('id')
    .where('role', '=', 'administrator')
    .limit(1)
    .executeTakeFirst();
  return mandate !== undefined;
}
