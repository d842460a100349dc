import { sql } from 'kysely';
import { isWithdrawn } from '#evidence/public.ts';
import { cached } from '#journal/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { listCalls } from '../../call/calls/queries.ts';
import { isTeamRole } from '../../candidature/candidatures/membership.queries.ts';
import type { ImportContext, LabelFacts } from './import.rules.ts';
import { listTerritories, withdrawnSlugs } from './queries.ts';

type Reader = Pick<Ctx, 'db' | 'now'>;

export interface StandingLabel {
  readonly id: string;
  readonly slug: string;
  readonly title: Said;
  readonly date: string | null;
}

/** Every candidature that is not withdrawn, with the date of its past label if it has one. */
export const standingLabels: (ctx: Reader) => Promise<readonly StandingLabel[]> = cached({
  load: readStandingLabels,
});

async function readStandingLabels({ db }: Reader): Promise<StandingLabel[]> {
  const { rows } = await sql<StandingLabel>`
    select id, slug, jsonb_build_object('fr', title_fr, 'en', title_en) as title,
      (select min(known_date) from label.corrected_transition where candidature_id = c.id and event = 'labelled') as date
    from label.candidature as c where not ${isWithdrawn('label/candidature', 'c.id')} order by title_fr, slug`.execute(
    db,
  );
  return rows;
}

/** What a row is compared with. Calls are not compared, since a label keeps the version that it cited. */
async function pastLabels({ db }: Reader): Promise<LabelFacts[]> {
  const { rows } = await sql<LabelFacts>`
    select title_fr as title, step.known_date as date, step.details ->> 'until' as until, carrier,
      to_json(array(select department from label.place where candidature_id = c.id)) as departments,
      (select id from people.organisation where id = c.organisation_id and kind = 'territory') as "territoryId",
      case when city is not null then jsonb_build_object('city', city, 'country', country) end as abroad,
      null as "callId"
    from label.candidature as c join label.corrected_transition as step on step.candidature_id = c.id and event = 'labelled'
    where not ${isWithdrawn('label/candidature', 'c.id')} and (standing = 'historical' or known_date is not null)
    order by slug, number`.execute(db);
  return rows;
}

export async function importContext(ctx: Reader, viewer: Viewer): Promise<ImportContext> {
  const labels = await standingLabels(ctx);
  return {
    calls: (await listCalls(ctx)).map(({ id, name }) => ({ value: id, label: name })),
    territories: (await listTerritories(ctx)).map(({ id, name }) => ({
      value: id,
      label: { fr: name, en: name },
    })),
    ownTerritories: viewer.mandates.filter((one) => isTeamRole(one.role)).map((one) => one.organisationId),
    recorded: await pastLabels(ctx),
    slugs: new Set(labels.map((one) => one.slug)),
    withdrawn: await withdrawnSlugs(ctx),
    today: civilDay(ctx.now()),
  };
}
