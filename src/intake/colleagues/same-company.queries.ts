import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Filed } from './rules.ts';

interface Identified extends Filed {
  readonly callId: string;
  /** What else tells its company: a legal unit's number, or the id of its profile. */
  readonly keys: readonly (string | null | undefined)[];
}

/** The ids of those whose company has another of them in the same call. */
export async function ofSameCompany(
  { db }: Pick<Ctx, 'db'>,
  applications: readonly Identified[],
): Promise<Set<string>> {
  if (applications.length < 2) return new Set();
  const { rows } = await sql<{
    ids: string[];
  }>`select array_agg(organisation_id::text) as ids from register.applicant_link
    where state = 'confirmed' group by register.holder(actor_id) having count(*) > 1`.execute(db);
  const accounts = new Map(rows.flatMap(({ ids }) => ids.map((id) => [id, ids[0]] as const)));
  const [firsts, found] = [new Map<string, string>(), new Set<string>()];
  for (const { id, callId, organisationId, keys } of applications)
    for (const key of [...keys, accounts.get(organisationId ?? '')].filter(Boolean)) {
      const first = firsts.get(`${callId} ${key}`) ?? id;
      firsts.set(`${callId} ${key}`, first);
      if (first !== id) found.add(first).add(id);
    }
  return found;
}
