import type { Selectable } from 'kysely';
import { sql } from 'kysely';
import { corrected, isWithdrawn } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { listOrganisations, type Organisation } from '#people/public.ts';
import type { LifeTables } from '../../model/label-life.tables.ts';
import type { LabelTables } from '../../model/tables.ts';

type Reader = Pick<Ctx, 'db'>;
export type StepRow = Selectable<LabelTables['label.candidature_transition']>;

export async function withdrawnSlugs({ db }: Reader): Promise<Set<string>> {
  const { rows } = await sql<{ slug: string }>`
    select slug from label.candidature as c where ${isWithdrawn('label/candidature', 'c.id')}`.execute(db);
  return new Set(rows.map((row) => row.slug));
}

export function stepId(step: Pick<StepRow, 'candidature_id' | 'number'>): string {
  return `${step.candidature_id}/${step.number}`;
}

/** The steps of a candidature in order, as corrected. */
export async function readSteps(
  ctx: Reader,
  candidatureId: string,
  options?: { withdrawn: true },
): Promise<StepRow[]> {
  const rows = await ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.candidature_transition')
    .selectAll()
    .where('candidature_id', '=', candidatureId)
    .orderBy('number')
    .execute();
  return corrected(ctx, 'label/step', rows, stepId, options);
}

export async function departmentsOf({ db }: Reader, candidatureId: string): Promise<string[]> {
  const rows = await db
    .withTables<LifeTables>()
    .selectFrom('label.place')
    .select('department')
    .where('candidature_id', '=', candidatureId)
    .orderBy('department')
    .execute();
  return rows.map((row) => row.department);
}

export async function listTerritories(ctx: Reader): Promise<Organisation[]> {
  return (await listOrganisations(ctx)).filter((one) => one.kind === 'territory');
}

interface UnlinkedLabel {
  readonly id: string;
  readonly slug: string;
  readonly title: string;
  readonly year: string | null;
}

/** The past labels that the office keeps itself. */
export async function labelsWithoutTerritory({ db }: Reader): Promise<UnlinkedLabel[]> {
  const { rows } = await sql<UnlinkedLabel>`
    select c.id, c.slug, c.title_fr as title, left(min(step.known_date), 4) as year
    from label.candidature as c join people.organisation as o on o.id = c.organisation_id
      join label.corrected_transition as step on step.candidature_id = c.id and step.event = 'labelled'
    where c.standing = 'historical' and o.kind <> 'territory' and not ${isWithdrawn('label/candidature', 'c.id')}
    group by c.id order by title, year, c.slug`.execute(db);
  return rows;
}
