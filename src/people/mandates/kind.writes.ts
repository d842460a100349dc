import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import { found } from '#kit/http/stop.ts';
import { type OrganisationKind, roleFits } from '../core/roles.rules.ts';
import type { PeopleTables } from '../core/tables.ts';
import { organisationSlug } from './rules.ts';

export type KindRefusal = 'IS_MAIN' | 'HAS_RECORDS' | 'ROLES_DO_NOT_FIT' | 'NAME_TAKEN';

/** Changes an organisation's type, unless something depends on it. Roles that have ended stay as they were. */
export async function changeOrganisationKind(
  tx: Tx,
  { id, kind }: { readonly id: string; readonly kind: OrganisationKind },
  today: string,
): Promise<KindRefusal | null> {
  const db = tx.withTables<PeopleTables>();
  const organisations = db.selectFrom('people.organisation').select(['id', 'name', 'kind']);
  // In the order of a renaming, which also compares names. The second lock waits for rows that are being added for it.
  const all = await organisations.orderBy('id').forNoKeyUpdate().execute();
  const { name } = found(await organisations.where('id', '=', id).forUpdate().executeTakeFirst());
  const main = await sql`select from people.main_organisation where organisation_id = ${id}`.execute(tx);
  if (main.rows.length > 0) return 'IS_MAIN';
  if (await ownsRecords(tx, id)) return 'HAS_RECORDS';
  const mandates = await db
    .selectFrom('people.mandate')
    .select('role')
    .where('organisation_id', '=', id)
    .where(sql<boolean>`(ends_on is null or ends_on > greatest(starts_on, ${today}::date))`)
    .execute();
  if (mandates.some(({ role }) => !roleFits(role, kind))) return 'ROLES_DO_NOT_FIT';
  const slug = organisationSlug(name);
  if (all.some((one) => one.id !== id && one.kind === kind && organisationSlug(one.name) === slug))
    return 'NAME_TAKEN';
  await db.updateTable('people.organisation').set({ kind }).where('id', '=', id).execute();
  if (kind === 'territory' || kind === 'council')
    await sql`insert into people.main_organisation (kind, organisation_id) values (${kind}, ${id}) on conflict do nothing`.execute(
      tx,
    );
  return null;
}

/**
 * A register, an assembly or a site is found through its owner's type. The tables come from the catalogue, so that a new one counts too.
 * Accounts and funding depend on roles alone.
 */
async function ownsRecords(tx: Tx, id: string): Promise<boolean> {
  const { rows: columns } = await sql<{ table: string; column: string }>`
    select relnamespace::regnamespace || '.' || relname as "table", attname::text as "column"
    from pg_attribute join pg_class on pg_class.oid = attrelid
    where relkind = 'r' and atttypid = 'uuid'::regtype and attname in ('territory_id', 'organisation_id', 'owner_id')
      and relnamespace::regnamespace::text in ('register', 'council', 'label', 'evidence', 'champions', 'events', 'reports', 'outreach', 'network', 'site')`.execute(
    tx,
  );
  const uses = columns.map(
    ({ table, column }) => sql`select from ${sql.table(table)} where ${sql.ref(column)} = ${id}`,
  );
  return (await sql`${sql.join(uses, sql` union all `)} limit 1`.execute(tx)).rows.length > 0;
}
