// The closures and acquisitions that the team's lists mention and the directory does not record. They would raise the survival rate.
import { sql } from 'kysely';
import { memoize } from '#kit/base/memoize.ts';
import { plainWords } from '#kit/base/text.ts';
import { type CellValue, valueList } from '#kit/fields/field.ts';
import { cachedRows, keptDuringEdits, type Those } from '#register/actors/core/cache.queries.ts';
import { type ListedRow, listedRows } from '#register/actors/core/listed.queries.ts';
import { mayGiveStatus, outcomeIn } from '#register/actors/core/status.rules.ts';
import { ownedActor, type Reader, territoryOf } from '#register/actors/core/territory.queries.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { ownFields } from '#register/actors/fields/queries.ts';
import type { UnrecordedOutcomes } from './rules.ts';

interface SetAsideRow {
  readonly name: string | null;
  readonly founded: string | null;
  /** Of the profile that the row was about, if it had one. */
  readonly slug: string | null;
}

/** The rows that an import set aside as closed without a date. */
const setAsideRows = keptDuringEdits(async (ctx): Promise<SetAsideRow[]> => {
  const cell = (field: string) =>
    sql`r.cells ->> (select (one ->> 'index')::int from jsonb_array_elements(i.columns) as one where one ->> 'field' = ${field} limit 1)`;
  const { rows } = await sql<SetAsideRow>`
    select distinct ${cell('name')} as name, ${cell('active_from')} as founded, remark ->> 'slug' as slug
    from register.import as i join register.import_row as r on r.import_id = i.id and r.outcome = 'alert',
      jsonb_array_elements(r.remarks) as remark
    where i.organisation_id = ${territoryOf(ctx)} and i.state = 'applied'
      and remark ->> 'code' in ('HAS_CLOSED', 'LISTED_HAS_CLOSED')`.execute(ctx.db);
  return rows;
});

function isStatusColumn({ label }: Field): boolean {
  return mayGiveStatus(plainWords(label.fr));
}

const statusColumns = keptDuringEdits(async (ctx) => (await ownFields(ctx)).filter(isStatusColumn));

function saysEnded(field: Field, value: CellValue): boolean {
  const texts = valueList(value).map(
    (one) => field.choices.find(({ code }) => code === one)?.label.fr ?? one,
  );
  return texts.some((text) => outcomeIn(plainWords(field.label.fr), plainWords(text)));
}

/** The actors that one of the territory's own columns calls closed or bought. */
const endedByStatus = cachedRows(
  async (ctx: Reader, those: Those): Promise<{ readonly id: string }[]> => {
    const fields = await statusColumns(ctx);
    if (fields.length === 0) return [];
    const { rows } = await sql<{ id: string; field: string; value: CellValue }>`
      select actor_id as id, field, value from register.standing_own_value
      where field = any(${fields.map(({ key }) => key)}::text[]) and ${those('actor_id')} and ${ownedActor(ctx, 'actor_id')}`.execute(
      ctx.db,
    );
    const ended = rows.filter((row) =>
      fields.some((one) => one.key === row.field && saysEnded(one, row.value)),
    );
    return [...new Set(ended.map(({ id }) => id))].map((id) => ({ id }));
  },
  { reloadOn: ['own_column'] },
);

/** A row is settled once a profile of its name has a closing date. */
const unsettled = memoize(
  (rows: readonly SetAsideRow[], listed: readonly ListedRow[]): UnrecordedOutcomes => {
    const slugs = new Set(rows.flatMap(({ slug }) => slug ?? []));
    const dated = new Set(listed.flatMap(({ name, activeUntil }) => (activeUntil ? plainWords(name) : [])));
    const absent = new Map(
      rows.filter(({ slug }) => slug === null).map((row) => [plainWords(row.name ?? ''), row]),
    );
    return {
      ids: listed.filter(({ slug }) => slugs.has(slug)).map(({ id }) => id),
      unlisted: [...absent]
        .filter(([name]) => !dated.has(name))
        .map(([, { founded }]) => Number(/\d{4}/.exec(founded ?? '')?.[0]) || null),
    };
  },
);

export async function unrecordedOutcomes(ctx: Reader): Promise<UnrecordedOutcomes> {
  const [rows, ended] = await Promise.all([setAsideRows(ctx), endedByStatus(ctx)]);
  const { ids, unlisted } =
    rows.length === 0 ? { ids: [], unlisted: [] } : unsettled(rows, await listedRows(ctx));
  return { ids: [...ids, ...ended.map(({ id }) => id)].sort(), unlisted };
}
