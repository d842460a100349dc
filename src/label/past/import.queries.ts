import { type Selectable, sql } from 'kysely';
import { isWithdrawn } from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { chosenRows } from '#kit/imports/choose.ts';
import { listCalls } from '../calls/queries.ts';
import { isTeamRole } from '../candidatures/membership.queries.ts';
import { type ImportContext, type ImportPlan, labelKey, labelsTarget, planImport } from './import.rules.ts';
import { listTerritories, withdrawnSlugs } from './queries.ts';
import type { ImportTables } from './tables.ts';

type Reader = Pick<Ctx, 'db' | 'now'>;
export type PastImport = Selectable<ImportTables['label.past_import']>;
export type ListedImport = Pick<PastImport, 'id' | 'state' | 'file_name' | 'at'>;

export function listImports({ db }: Reader): Promise<ListedImport[]> {
  return db
    .withTables<ImportTables>()
    .selectFrom('label.past_import')
    .select(['id', 'state', 'file_name', 'at'])
    .where('state', '<>', 'abandoned')
    .orderBy('at', 'desc')
    .execute();
}

export async function findImport({ db }: Reader, id = ''): Promise<PastImport | null> {
  if (!isId(id)) return null;
  const query = db
    .withTables<ImportTables>()
    .selectFrom('label.past_import')
    .selectAll()
    .where('id', '=', id);
  return (await query.executeTakeFirst()) ?? null;
}

export function bytesOf({ file }: PastImport): Uint8Array {
  return Buffer.from(file ?? '', 'base64');
}

export interface StandingLabel {
  readonly id: string;
  readonly slug: string;
  readonly title: Said;
  readonly date: string | null;
}

/** Every candidature that is not withdrawn, with the date of its past label if it has one. */
export async function standingLabels({ db }: Reader): Promise<StandingLabel[]> {
  const { rows } = await sql<StandingLabel>`
    select id, slug, jsonb_build_object('fr', title_fr, 'en', title_en) as title,
      (select min(known_date) from label.corrected_transition where candidature_id = c.id and event = 'labelled') as date
    from label.candidature as c where not ${isWithdrawn('label/candidature', 'c.id')} order by title_fr, slug`.execute(
    db,
  );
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
    known: new Set(
      labels.flatMap(({ slug, title, date }) => (date ? [slug, labelKey(title.fr, date)] : [slug])),
    ),
    withdrawn: await withdrawnSlugs(ctx),
    today: civilDay(ctx.now()),
  };
}

/** What a draft would do today. Null before its columns are chosen, and once it is no draft. */
export async function planOf(ctx: Reader, viewer: Viewer, draft: PastImport): Promise<ImportPlan | null> {
  if (draft.state !== 'draft' || draft.choices === null) return null;
  const context = await importContext(ctx, viewer);
  const rows = await chosenRows(bytesOf(draft), labelsTarget(context), draft.choices);
  return planImport(rows, draft.choices, draft.source, context);
}
