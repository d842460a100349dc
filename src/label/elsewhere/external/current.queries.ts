import { sql } from 'kysely';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { labelStates } from '../../model/label-on.rules.ts';

interface Current {
  readonly slug: string;
  readonly holdsLabel: boolean;
}

/** The application that a team works on, whoever runs its call: the latest that has not ended, or else the latest. */
export async function currentApplication(ctx: Ctx, organisationId: string): Promise<Current | undefined> {
  const hasEnded = sql`(c.state in ('refused', 'not_confirmed', 'expired', 'closed')
    or x.decision <> 'awarded' or x.label_until < left(${civilDay(ctx.now())}::text, length(x.label_until))) is true`;
  const { rows } = await sql<Current>`
    select c.slug, (c.state = any(${labelStates}::text[]) or x.decision = 'awarded') is true as "holdsLabel"
    from label.candidature as c left join label.external_call as x on x.candidature_id = c.id
    where c.organisation_id = ${organisationId} and c.standing <> 'historical' and c.state <> 'abandoned'
      and case when c.known_from = 'never' then ${hasArea(ctx, 'applying')}::boolean else ${hasArea(ctx, 'labels')}::boolean end
    order by ${hasEnded}, c.added_at desc, c.id desc limit 1`.execute(ctx.db);
  return rows[0];
}
