// What the rows of a previewed list would make public.
import { type RawBuilder, sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { inBatches } from '#kit/formats/csv-stream.ts';
import { visibilityKey } from '#register/actors/core/visibility.rules.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { actorFields } from '#register/actors/fields/queries.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { Difference } from '#register/actors/model/import-plan.rules.ts';
import { shippedFields } from '#register/actors/model/shipped-fields.rules.ts';
import { fieldsByKey, isFigure } from '#register/team-table/table/columns.rules.ts';
import { readActors, type TableReader } from '#register/team-table/table/rows.queries.ts';
import { isConfidential } from '#register/team-table/table/visibility/audience.rules.ts';
import { batchLimits } from '../batches/limits.rules.ts';
import type { RemarkCount } from '../changes/summary.queries.ts';
import type { Judged } from '../queries.ts';

export interface Publication {
  /** New organisations, public and team-only. */
  readonly listed: number;
  readonly teamOnly: number;
  /** Team-only organisations that an edited export makes public. */
  readonly madePublic: number;
  /** The file's public columns, whether or not they bring anything. */
  readonly publicColumns: readonly MappedColumn[];
  /** Those that give a public organisation a value. */
  readonly columns: readonly MappedColumn[];
  /** The other public fields that get a value. */
  readonly fields: readonly Said[];
  /** Whether a public page will cite the import's source. An edit of the table does not. */
  readonly citesSource: boolean;
}

/** These columns only help to read or find a row, or go to its contacts. */
const unpublishedFields = /^(?:contact_|address$|postcode$|department$|slug$|version$)/;

function isPublic({ field, figure, own }: MappedColumn, fields: readonly Field[]): boolean {
  if (figure) return !figure.confidential;
  if (own?.becomesPublic) return true;
  if (own)
    return own.key === null ? own.isPublic === true : fields.some((one) => one.key === own.key && one.public);
  return field !== null && !unpublishedFields.test(field);
}

/** The indexes of those of these columns that a new public organisation fills. */
async function filledByNewRows(
  { db }: TableReader,
  importId: string,
  columns: readonly MappedColumn[],
): Promise<number[]> {
  const { rows } = await sql<{ index: number }>`
    select c.index from unnest(${columns.map((one) => one.index)}::int[]) as c (index)
    where (select true from register.import_row as r where r.import_id = ${importId}::uuid and r.outcome = 'created'
      and not r.remarks @> '[{"code": "TEAM_ONLY"}]' and r.cells ->> c.index <> '' limit 1)`.execute(db);
  return rows.map((row) => row.index);
}

interface Update {
  readonly kind: 'value' | 'confirmation' | 'edit' | 'own' | 'figure' | 'link' | 'site';
  /** A field's key, the index of an own or a figure's column, or a link's type. Blank for a figure that release 0.11 read. */
  readonly key: string;
  readonly rows: number;
}

/** What the updated rows `r` bring to organisations that will be public, as `one`. It ends with a condition. */
function fromPublicUpdates(importId: string, hasNewPublic: boolean): RawBuilder<unknown> {
  return sql`
    from register.import_row as r left join register.actor as a on a.id = r.actor_id, lateral (
      select case when c ->> 'kind' = 'confirms' then 'confirmation' else 'value' end, c ->> 'field'
      from jsonb_array_elements(r.changes) as c
      union all
      select 'edit', m #>> '{edit,key}' from jsonb_array_elements(r.remarks) as m where m #>> '{edit,value}' is not null
      union all
      select 'own', m #>> '{own,column}' from jsonb_array_elements(r.remarks) as m where m #>> '{own,column}' is not null
      union all
      select 'figure', coalesce(m ->> 'column', '') from jsonb_array_elements(r.remarks) as m
      where m ->> 'code' in ('FIGURE_ADDED', 'FIGURE_BESIDE', 'FIGURE_CONFIRMS')
      union all
      select 'link', l ->> 'type' from jsonb_array_elements(r.links) as l
      union all
      select 'site', '' where r.site ->> 'siret' is not null
    ) as one (kind, key)
    where r.import_id = ${importId}::uuid and r.outcome = 'updated' and coalesce(
      (select m #>> '{edit,value}' from jsonb_array_elements(r.remarks) as m where m #>> '{edit,key}' = ${visibilityKey} limit 1),
      a.visibility, ${hasNewPublic ? 'public' : 'team'}) = 'public'`;
}

async function publicUpdates({ db }: TableReader, from: RawBuilder<unknown>): Promise<Update[]> {
  const { rows } = await sql<Update>`select one.kind, one.key, count(*)::int as rows ${from}
    group by one.kind, one.key order by one.kind, one.key`.execute(db);
  return rows;
}

function comesFrom({ kind, key }: Update, { index, field, figure, own }: MappedColumn): boolean {
  if (kind === 'own') return String(index) === key;
  if (kind === 'figure') return figure !== undefined && [String(index), ''].includes(key);
  if (kind === 'link') return field?.startsWith('link_') ?? false;
  if (kind === 'site') return /siret/.test(field ?? '');
  return kind !== 'confirmation' && (field === key || own?.key === key);
}

/** The name of the public field that gets a value. An edited figure stays confidential if it was, and a first turnover is confidential. */
async function publicFieldName(
  ctx: TableReader,
  { kind, key }: Update,
  fields: readonly Field[],
  from: RawBuilder<unknown>,
): Promise<Said | undefined> {
  if (kind === 'value') return shippedFields[key as Difference['field']].label;
  if (kind !== 'edit' || key === visibilityKey) return undefined;
  if (!isFigure(key)) return fields.find((one) => one.key === key && one.public)?.label;
  const isFirstTurnover = ({ values }: StoredActor): boolean => key.startsWith('turnover_') && !values[key];
  const { rows } = await sql<{ id: string }>`select r.actor_id as id ${from}
    and one.kind = 'edit' and one.key = ${key} and r.actor_id is not null`.execute(ctx.db);
  for (const some of inBatches(rows, batchLimits.rows)) {
    const actors = await readActors(ctx, { ids: some.map(({ id }) => id) }, [key]);
    if (actors.some((one) => !isConfidential(key, one) && !isFirstTurnover(one)))
      return fieldsByKey([], [key]).get(key)?.label;
  }
  return undefined;
}

export async function readPublication(
  ctx: TableReader,
  importId: string,
  { columns, counts }: Judged,
  remarks: readonly RemarkCount[],
): Promise<Publication> {
  const fields = await actorFields(ctx);
  const teamOnly = remarks.find(({ code }) => code === 'TEAM_ONLY')?.rows ?? 0;
  const listed = counts.created - teamOnly;
  const publicColumns = columns.filter((one) => isPublic(one, fields));
  const filled = listed > 0 ? await filledByNewRows(ctx, importId, publicColumns) : [];
  const from = fromPublicUpdates(importId, listed > 0);
  const updates = counts.updated > 0 ? await publicUpdates(ctx, from) : [];
  const hasColumn = (update: Update): boolean => publicColumns.some((one) => comesFrom(update, one));
  const names: Said[] = [];
  for (const update of updates) {
    const name = hasColumn(update) ? undefined : await publicFieldName(ctx, update, fields, from);
    if (name) names.push(name);
  }
  const isCited = (update: Update): boolean =>
    update.kind === 'figure' ? hasColumn(update) : update.kind !== 'edit' && update.kind !== 'own';
  return {
    listed,
    teamOnly,
    madePublic: updates.find(({ kind, key }) => kind === 'edit' && key === visibilityKey)?.rows ?? 0,
    publicColumns,
    columns: publicColumns.filter(
      (one) =>
        one.own?.becomesPublic ||
        filled.includes(one.index) ||
        updates.some((update) => comesFrom(update, one)),
    ),
    fields: names,
    citesSource: listed > 0 || updates.some(isCited),
  };
}
