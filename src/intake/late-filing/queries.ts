import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { LateFiling } from './rules.ts';

export interface LatePermission extends LateFiling {
  readonly call: string;
  readonly until: string;
}

/** The permissions that were not withdrawn, expired ones included, on one call or of one organisation. */
export async function latePermissions(
  ctx: Pick<Ctx, 'db'>,
  of: { readonly call: string } | { readonly organisationId: string },
): Promise<LatePermission[]> {
  const which = 'call' in of ? sql`call = ${of.call}` : sql`organisation_id = ${of.organisationId}`;
  const { rows } = await sql<LatePermission>`
    select * from (
      select distinct on (call, organisation_id) call, organisation_id as "organisationId", until, reason
      from intake.late_filing where ${which} order by call, organisation_id, seq desc) as last
    where until is not null order by until, "organisationId"`.execute(ctx.db);
  return rows;
}

/** The last day on which this organisation may still submit to a closed call; null if it may not today. */
export async function lateUntil(
  ctx: Pick<Ctx, 'db'>,
  call: string,
  organisationId: string,
  today: string,
): Promise<string | null> {
  const permissions = await latePermissions(ctx, { organisationId });
  return permissions.find((one) => one.call === call && one.until >= today)?.until ?? null;
}

/** The permissions in force, on every call, without those that were given before release 0.9. */
export async function permissionsToRemind(ctx: Pick<Ctx, 'db'>, today: string): Promise<LatePermission[]> {
  const { rows } = await sql<LatePermission>`
    select call, organisation_id as "organisationId", until, reason from (
      select distinct on (call, organisation_id) * from intake.late_filing order by call, organisation_id, seq desc) as last
    where gets_reminder and until >= ${today}::date`.execute(ctx.db);
  return rows;
}
