import { sql } from 'kysely';
import { isWithdrawn } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { labelStates } from '../../model/label-on.rules.ts';

export interface ApplicantLabel {
  readonly organisationId: string;
  readonly slug: string;
  readonly hasEnded: boolean;
}

/** The labels that were given to an organisation of this site: those that no step has ended first, then the latest. */
export async function applicantLabels({ db }: Pick<Ctx, 'db'>): Promise<ApplicantLabel[]> {
  const { rows } = await sql<ApplicantLabel>`
    select c.organisation_id as "organisationId", c.slug, c.state <> all(${labelStates}::text[]) as "hasEnded"
    from label.candidature as c
    where c.organisation_id is not null and c.standing <> 'rehearsal' and not ${isWithdrawn('label/candidature', 'c.id')}
      and exists (select from label.corrected_transition where candidature_id = c.id and event = 'labelled')
    order by 3, c.standing = 'historical',
      (select min(known_date) from label.corrected_transition where candidature_id = c.id and event = 'labelled') desc nulls last,
      c.added_at desc, c.slug`.execute(db);
  return rows;
}
