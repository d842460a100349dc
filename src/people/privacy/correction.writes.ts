import { sql } from 'kysely';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { declaredLinks } from '#kit/context/declared-tables.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Fault } from '#kit/http/form.ts';
import { isAnotherPerson } from '#kit/imports/person-names.ts';
import { renamePerson } from '../account/former-names.writes.ts';
import type { PeopleTables } from '../core/tables.ts';
import { type Revocation, revokeLinksOf } from '../links/writes.ts';
import { changeAddresses } from '../mail-status/address-change.writes.ts';

/**
 * Corrects an account for the organisation that entered it, and answers the fields that changed. Whoever sets the address can
 * sign in, so the account must never have held another mandate than these, and keeps its address once it has been used.
 */
export async function correctPerson(
  tx: Tx,
  given: { readonly id: string; readonly name: string; readonly email: string | null },
  managed: { readonly organisationId: string; readonly roles: readonly string[] },
  { at, data }: Revocation,
): Promise<Result<readonly ('name' | 'email')[], Fault<'ACCOUNT_SHARED' | 'ACCOUNT_USED'>>> {
  const db = tx.withTables<PeopleTables>();
  const { id, name, email } = given;
  // Waits for a mandate or a session being added: their foreign keys lock this row.
  const before = await db
    .selectFrom('people.person')
    .selectAll()
    .where('id', '=', id)
    .forUpdate()
    .executeTakeFirstOrThrow();
  const mandates = await db
    .selectFrom('people.mandate')
    .select(['organisation_id', 'role'])
    .where('person_id', '=', id)
    .execute();
  const isManaged = mandates.every(
    (one) => one.organisation_id === managed.organisationId && managed.roles.includes(one.role),
  );
  if (!isManaged || before.standing !== 'user' || before.name === null)
    return refuse({ field: null, code: 'ACCOUNT_SHARED' });
  if (email !== before.email) {
    if (await hasSignedIn(tx, id)) return refuse({ field: 'email', code: 'ACCOUNT_USED' });
    // What was sent to the wrong address must stop working.
    await revokeLinksOf(tx, { personId: id }, at, declaredLinks(data));
    if (before.email && email && !isAnotherPerson(before.name, name)) {
      const change = {
        from: before.email,
        to: email,
        territoryId: managed.organisationId,
        follows: 'refusals',
      } as const;
      await changeAddresses(tx, [change], { at, data });
    }
  }
  await renamePerson(tx, id, name, at);
  await db.updateTable('people.person').set({ email }).where('id', '=', id).execute();
  return ok((['name', 'email'] as const).filter((field) => given[field] !== before[field]));
}

/** Sessions are deleted when they end; the journal keeps their opening. */
async function hasSignedIn(tx: Tx, id: string): Promise<boolean> {
  const { rows } = await sql`
    select 1 from journal.entry where subject = ${`people/person/${id}`} and event = 'session.opened'
    union all select 1 from people.session where person_id = ${id}
    limit 1`.execute(tx);
  return rows.length > 0;
}
