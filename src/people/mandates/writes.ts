import { newId } from '#kit/base/ids.ts';
import type { Role } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import type { OrganisationKind } from '../core/roles.rules.ts';
import type { PeopleTables } from '../core/tables.ts';

// Verbs lent to an act that seats somebody: an account and a mandate in the act's own transaction.

/** An organisation for which people will act; its address taken violates `organisation_slug_key`. Answers its id. */
export async function enterOrganisation(
  tx: Tx,
  organisation: { readonly slug: string; readonly name: string; readonly kind: OrganisationKind },
  at: Date,
  id: string = newId(at),
): Promise<string> {
  await tx
    .withTables<PeopleTables>()
    .insertInto('people.organisation')
    .values({ id, ...organisation })
    .execute();
  return id;
}

/** A territory that does not become the site's main one, even if it is the first: nobody who runs the site chose it. */
export async function enterSecondaryTerritory(
  tx: Tx,
  territory: { readonly slug: string; readonly name: string },
  at: Date,
  id: string,
): Promise<void> {
  await enterOrganisation(tx, { ...territory, kind: 'territory' }, at, id);
  await tx
    .withTables<PeopleTables>()
    .deleteFrom('people.main_organisation')
    .where('organisation_id', '=', id)
    .execute();
}

/** Changes the name only: the slug stays, so published links keep working. */
export async function renameOrganisation(tx: Tx, id: string, name: string, at: Date): Promise<void> {
  const db = tx.withTables<PeopleTables>();
  // Documents issued earlier are drawn again under the name they had.
  const title = db.selectFrom('people.organisation').select('name').where('id', '=', id);
  await db.insertInto('people.former_title').values({ organisation_id: id, title, ended_at: at }).execute();
  await db.updateTable('people.organisation').set({ name }).where('id', '=', id).execute();
}

/**
 * The id of the person of this address, made when unknown; a known one keeps the name they have. Without an address
 * (null: not known), a new person who cannot sign in until an administrator gives them one.
 */
export async function enterPerson(
  tx: Tx,
  person: { readonly name: string; readonly email: string | null; readonly standing: 'user' | 'fictitious' },
  at: Date,
  id: string = newId(at),
): Promise<string> {
  const db = tx.withTables<PeopleTables>();
  const added = await db
    .insertInto('people.person')
    .values({ id, ...person, created_at: at })
    .onConflict((conflict) => conflict.column('email').doNothing())
    .returning('id')
    .executeTakeFirst();
  if (added) return id;
  const known = await db
    .selectFrom('people.person')
    .select('id')
    .where('email', '=', person.email)
    .executeTakeFirstOrThrow();
  return known.id;
}

export interface HeldMandate {
  readonly personId: string;
  readonly organisationId: string;
  readonly role: Role;
  /** First civil day, YYYY-MM-DD. */
  readonly startsOn: string;
  /** The mandate under which it is given. */
  readonly grantedBy: string;
}

/**
 * Gives a new mandate. One that is open already violates `mandate_held_once`, one that began the same day and outlasts it
 * `mandate_same_start`: the caller says what that means. Answers its id.
 */
export async function entrustMandate(
  tx: Tx,
  mandate: HeldMandate & { readonly endsOn?: string | null },
  at: Date,
  id: string = newId(at),
): Promise<string> {
  await tx
    .withTables<PeopleTables>()
    .insertInto('people.mandate')
    .values({
      ...{ id, person_id: mandate.personId, organisation_id: mandate.organisationId, role: mandate.role },
      ...{ starts_on: mandate.startsOn, ends_on: mandate.endsOn ?? null, granted_by: mandate.grantedBy },
    })
    .execute();
  return id;
}

/** Gives the mandate, without an end; one that is open already stays as it is. */
export async function openMandate(tx: Tx, mandate: HeldMandate, at: Date): Promise<void> {
  const db = tx.withTables<PeopleTables>();
  // The day asked for, else today: one that began the same day and was ended on a later day stays as it was.
  for (const startsOn of [mandate.startsOn, civilDay(at)]) {
    const added = await db
      .insertInto('people.mandate')
      .values({
        id: newId(at),
        person_id: mandate.personId,
        organisation_id: mandate.organisationId,
        role: mandate.role,
        starts_on: startsOn,
        ends_on: null,
        granted_by: mandate.grantedBy,
      })
      .onConflict((conflict) => conflict.doNothing())
      .returning('id')
      .executeTakeFirst();
    if (added) return;
  }
}

/**
 * Ends the mandates of these roles by `endsOn`, the first day they no longer hold; never before `today`, because what
 * was done under them until now stays regular, and never before they began.
 */
export async function endMandates(
  tx: Tx,
  held: { readonly personId: string; readonly organisationId: string; readonly roles: readonly Role[] },
  endsOn: string,
  today: string,
): Promise<void> {
  const db = tx.withTables<PeopleTables>();
  const open = await db
    .selectFrom('people.mandate')
    .select(['id', 'starts_on'])
    .where('person_id', '=', held.personId)
    .where('organisation_id', '=', held.organisationId)
    .where('role', 'in', held.roles)
    .where((where) => where('ends_on', 'is', null).or('ends_on', '>', endsOn > today ? endsOn : today))
    .forUpdate()
    .execute();
  for (const mandate of open) {
    const day = [endsOn, today, mandate.starts_on].sort().at(-1) ?? endsOn;
    await db.updateTable('people.mandate').set({ ends_on: day }).where('id', '=', mandate.id).execute();
  }
}
