import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { idArray } from '#kit/db/parameters.ts';
import { formerNamesOf } from '#register/actors/actors/former-names.queries.ts';

/** A company as the directory has it today, for records that hold a copy of its name. */
export interface PresentCompany {
  readonly id: string;
  readonly name: string;
  readonly otherNames: readonly string[];
  readonly formerNames: readonly string[];
  readonly activeUntil: string | null;
  readonly isArchived: boolean;
}

/**
 * By SIREN, and by the id of a confirmed applicant organisation. Team-only companies are absent. One that was merged into its buyer
 * answers as itself.
 */
export async function presentCompanies(
  { db }: Pick<Ctx, 'db'>,
  sirens: readonly string[],
  organisationIds: readonly string[],
): Promise<Map<string, PresentCompany[]>> {
  const { rows } = await sql<PresentCompany & { key: string }>`
    select asked.key, a.id, a.name, a.other_names as "otherNames", ${formerNamesOf('a.id')} as "formerNames",
      a.active_until as "activeUntil", a.state = 'withdrawn' as "isArchived"
    from (
      select siren as key, register.holder(id) as id from register.actor where siren = any(string_to_array(${sirens.join()}, ','))
      union select organisation_id::text, register.holder(actor_id) from register.applicant_link
      where state = 'confirmed' and organisation_id = any(${idArray(organisationIds)})) as asked
    join register.actor as a on a.id = asked.id
    where a.visibility = 'public' and (a.state <> 'withdrawn' or a.archive_reason is not null)
    order by a.rank`.execute(db);
  return Map.groupBy(rows, (row) => row.key);
}
