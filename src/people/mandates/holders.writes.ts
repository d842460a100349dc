import { sql } from 'kysely';
import type { Role } from '#kit/context/viewer.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import type { PeopleTables } from '../core/tables.ts';
import { endMandates, entrustMandate, type HeldMandate } from './writes.ts';

/** From `startsOn`, these people hold the role in the organisation and nobody else does. Who holds it already keeps their mandate. */
export async function replaceHolders(
  tx: Tx,
  given: Omit<HeldMandate, 'personId'>,
  personIds: readonly string[],
  at: Date,
): Promise<void> {
  const { organisationId, role, startsOn } = given;
  const today = civilDay(at);
  const rows = await tx
    .withTables<PeopleTables>()
    .selectFrom('people.mandate')
    .select(['person_id', 'starts_on', 'ends_on'])
    .where('organisation_id', '=', organisationId)
    .where('role', '=', role)
    .execute();
  const byPerson = Map.groupBy(rows, (row) => row.person_id);
  for (const personId of new Set([...byPerson.keys(), ...personIds])) {
    const own = byPerson.get(personId) ?? [];
    const holds = personIds.includes(personId);
    if (holds && own.some((one) => one.ends_on === null && one.starts_on <= startsOn)) continue;
    if (own.some((one) => one.ends_on === null || one.ends_on > today))
      await endMandates(tx, { personId, organisationId, roles: [role] }, startsOn, today);
    if (!holds) continue;
    // Two mandates of one person and role cannot start on the same day, unless the first ended on that day.
    const outlasted = own.filter((one) => one.starts_on < today && one.ends_on !== one.starts_on);
    const taken = new Set(outlasted.map((one) => one.starts_on));
    let day = startsOn;
    while (taken.has(day)) day = addDays(day, -1);
    await entrustMandate(tx, { ...given, personId, startsOn: day }, at);
  }
}

interface Postponement {
  readonly organisationId: string;
  readonly roles: readonly Role[];
  /** The day first given to `replaceHolders`. */
  readonly from: string;
  readonly to: string;
  /** Those who held a role until then. */
  readonly formerHolders: readonly string[];
}

/** Prepares `replaceHolders` for a later day: the mandates that it gave end, and those that it ended last until that day. */
export async function postponeHolders(tx: Tx, given: Postponement, at: Date): Promise<void> {
  const { organisationId, roles, from, to, formerHolders } = given;
  const today = civilDay(at);
  if (to <= today) return;
  const ofRoles = sql`organisation_id = ${organisationId} and role in (${sql.join(roles)})`;
  const isFormer = sql`(starts_on < ${from} and person_id::text = any(string_to_array(${formerHolders.join()}, ',')))`;
  await sql`
    update people.mandate set ends_on = ${to}
    where ${ofRoles} and ${isFormer} and ends_on >= ${from} and ends_on < ${to}`.execute(tx);
  await sql`
    update people.mandate set ends_on = greatest(starts_on, ${today}::date)
    where ${ofRoles} and not ${isFormer} and ends_on is null`.execute(tx);
}
