import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type Cohort, type CohortMember, handTrack } from '../core/cohort.rules.ts';
import { networkCompanies } from '../other-sites/queries.ts';

/** A cohort's members that other sites list. One that no site publishes any more may have asked to leave, so it is not named. */
export async function networkMembers(ctx: Pick<Ctx, 'db'>, cohort: Cohort): Promise<CohortMember[]> {
  if (cohort.owner.kind === 'territory') return [];
  const { rows } = await sql<{ id: string; track: string; title: Said; reason: string | null }>`
    select distinct on (1) champions.company_id(m.actor_id) as id, m.track, t.track -> 'title' as title, h.reason
    from champions.cohort_company as m
    left join champions.cohort_hand_decision as h using (cohort_id, actor_id)
    left join (select jsonb_array_elements(content -> 'tracks') as track from champions.rule_version
      where rule_set_id = ${cohort.ruleSetId} and version = ${cohort.ruleVersion}) as t on t.track ->> 'id' = m.track
    where m.cohort_id = ${cohort.id} and not exists (select from register.actor where id = m.actor_id)
    order by 1, h.reason is not null, m.track`.execute(ctx.db);
  const companies = await networkCompanies(
    ctx,
    rows.map((row) => row.id),
  );
  return rows.map(({ id, track, title, reason }): CohortMember => {
    const company = companies.get(id);
    const admission =
      reason === null
        ? { track: { id: track, title } }
        : { track: handTrack, handPick: { reason: company ? reason : null } };
    if (!company)
      return { ...admission, actorId: id, slug: '', name: '', status: 'unnamed', isTeamOnly: true };
    const { slug, name, url, siren, activeUntil } = company;
    return {
      ...admission,
      actorId: id,
      slug,
      name,
      status: 'listed',
      elsewhere: { url, siren },
      ...(activeUntil && { activeUntil }),
    };
  });
}
