import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { type DeclaredTable, declaredTables, referencesIn } from '#kit/context/declared-tables.ts';
import { isPursued, type Purpose, purposes } from '#kit/context/purposes.ts';
import type { LegalSettings } from '../core/legal.rules.ts';
import { siteState } from '../core/site.queries.ts';

export async function readLegal(ctx: Ctx): Promise<LegalSettings> {
  return (await siteState(ctx)).legal;
}

export interface StatementDates {
  readonly first: Date;
  readonly last: Date;
}

/** When something that the accessibility statement shows was entered. */
export async function statementDates({ db }: Ctx): Promise<StatementDates | null> {
  const { rows } = await sql<StatementDates>`
    select min(created_at) as first, max(updated_at) as last from site.legal_setting
    where name <> 'processing' having count(*) > 0`.execute(db);
  return rows[0] ?? null;
}

export function tablesFor({ data }: Ctx, purpose: Purpose): DeclaredTable[] {
  return declaredTables(data.filter((feature) => feature.purpose === purpose));
}

export function pursuedPurposes(ctx: Ctx): Purpose[] {
  return purposes.filter((purpose) => isPursued(ctx, purpose));
}

/** The purposes whose areas are off, and whose tables still refer to somebody. */
export async function stoppedPurposes(ctx: Ctx): Promise<Purpose[]> {
  const stopped: Purpose[] = [];
  for (const purpose of purposes.filter((one) => !isPursued(ctx, one))) {
    const tests = tablesFor(ctx, purpose)
      .filter((table) => referencesIn(table).length > 0)
      .map(({ table }) => sql`exists (select from ${sql.table(table)})`);
    const { rows } = await sql`select 1 where ${sql.join(tests, sql` or `)}`.execute(ctx.db);
    if (rows.length > 0) stopped.push(purpose);
  }
  return stopped;
}
