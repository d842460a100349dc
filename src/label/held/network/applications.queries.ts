import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { effectOf, endedPeriod, labelOn } from '../../model/label-on.rules.ts';
import { announcedEvents, type OfficeApplication } from '../../model/office-application.rules.ts';
import { hadHappened } from '../follow-up/progress.rules.ts';
import { readCandidatures } from './labels.queries.ts';

export interface PublicApplication {
  readonly id: string;
  readonly organisationId: string | null;
  readonly application: OfficeApplication;
}

type Row = Awaited<ReturnType<typeof readCandidatures>>[number];
type Decided = Pick<OfficeApplication, 'state' | 'decision' | 'decidedOn' | 'until' | 'labelGranted'>;

function lastDayOf({ dated, parameters }: Row, day: string): OfficeApplication['until'] {
  const standing = labelOn(dated, day, parameters);
  return 'until' in standing ? standing.until : (endedPeriod(dated, day, parameters)?.until ?? null);
}

/** `label` is the application itself, or the one that it asks to renew: a granted request has its label's state and end. */
function decisionOf(row: Row, label: Row, day: string): Decided {
  const steps = row.dated.filter((step) => hadHappened(effectOf(step), day));
  const award = steps.find(({ event }) => event === (row.granted ? 'closed' : 'labelled'));
  const { dated, parameters } = award ? label : row;
  const { state } = labelOn(dated, day, parameters);
  if (award) {
    const labelGranted = dated.findLast((step) => step.label && hadHappened(effectOf(step), day))?.label;
    return {
      state,
      decision: 'awarded',
      decidedOn: effectOf(award),
      until: lastDayOf(label, day),
      ...(labelGranted && { labelGranted }),
    };
  }
  const last = steps.at(-1);
  if (last?.to !== 'refused' && last?.to !== 'abandoned')
    return { state, decision: null, decidedOn: null, until: null };
  return {
    state,
    decision: last.to === 'refused' ? 'refused' : 'withdrawn',
    decidedOn: effectOf(last),
    until: null,
  };
}

/** The applications that /labels.json lists, with their decisions up to a day. */
export async function publicApplications(ctx: Pick<Ctx, 'db'>, day: string): Promise<PublicApplication[]> {
  const rows = await readCandidatures(ctx);
  const bySlug = new Map(rows.map((row) => [row.slug, row]));
  const imports = await sql<{ id: string; homeId: string }>`
    select candidature_id as id, home_id as "homeId" from label.dossier_import
    where state = 'applied' order by applied_at, at`.execute(ctx.db);
  const homeIds = new Map(imports.rows.map(({ id, homeId }) => [id, homeId]));
  return rows.map((row) => ({
    id: row.id,
    organisationId: row.organisation_id,
    application: {
      slug: row.slug,
      title: { fr: row.title_fr, en: row.title_en },
      call: { slug: row.call_slug, name: { fr: row.name_fr, en: row.name_en } },
      renews: row.renews,
      homeId: homeIds.get(row.id) ?? null,
      ...decisionOf(row, bySlug.get(row.renews ?? '') ?? row, day),
      steps: row.dated.flatMap((step) => {
        const [event, on] = [announcedEvents.find((one) => one === step.event), effectOf(step)];
        return event && hadHappened(on, day) ? { event, on } : [];
      }),
    },
  }));
}
