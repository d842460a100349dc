import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import type { Choices } from '#kit/imports/target.ts';
import { owned, type Reader, territoryOf } from '#register/actors/core/territory.queries.ts';
import { sourceWords } from '#register/actors/sources/rules.ts';
import type { ImportNow } from './queries.ts';

/** The choices of a draft; null before its first preview. */
export async function draftChoices(db: ReadDb, { id, judged }: ImportNow): Promise<Choices | null> {
  const { rows } = await sql<{ choices: Choices }>`select choices from register.import_choice
    where import_id = ${id}::uuid order by rank desc limit 1`.execute(db);
  if (rows[0] || judged === null) return rows[0]?.choices ?? null;
  // A draft of an earlier release has only its columns.
  const columns = judged.columns.map(({ figure, ...column }) =>
    figure ? { ...column, field: `figure:${figure.code}`, power: figure.power } : column,
  );
  const answers = { kind: judged.defaultKind ?? '', inclusion: judged.defaultInclusion ?? '' };
  return { target: 'actors', sheet: judged.sheet, headerLine: judged.headerLine, columns, answers };
}

export interface EarlierChoices extends Choices {
  /** Of the import, unless an earlier release kept only its fields. */
  readonly id?: string;
  readonly at: Date;
  readonly isSameSource: boolean;
  /** The date of its source. */
  readonly published?: string | null;
}

/** What the territory chose for the imports that it applied and did not undo, latest first. */
export async function earlierChoices(ctx: Reader, { id, source }: ImportNow): Promise<EarlierChoices[]> {
  const words = sourceWords(source);
  const { rows } = await sql<{
    id: string;
    choices: Choices;
    at: Date;
    title: string;
    publisher: string;
    published: string | null;
  }>`
    select i.id, c.choices, c.at, i.source_title as title, i.source_publisher as publisher, i.source_published as published
    from register.import_choice as c join register.import as i on i.id = c.import_id
    where ${owned(ctx, 'c')} and i.id <> ${id}::uuid and i.state = 'applied'
      and not exists (select from register.import_choice as later where later.import_id = i.id and later.rank > c.rank)
    order by c.rank desc limit 100`.execute(ctx.db);
  // Earlier releases kept only the fields, by source and heading.
  const mappings = await sql<{
    columns: Record<string, string | null>;
    kind: string;
    inclusion: string;
    at: Date;
  }>`
    select columns, coalesce(default_kind, '') as kind, coalesce(default_inclusion, '') as inclusion, at
    from register.import_mapping where source_words = ${words} and ${owned(ctx)} order by at desc, id desc limit 1`.execute(
    ctx.db,
  );
  return [
    ...rows.map((row) => ({
      ...row.choices,
      id: row.id,
      at: row.at,
      published: row.published,
      isSameSource: sourceWords(row) === words,
    })),
    ...mappings.rows.map(({ columns, kind, inclusion, at }) => ({
      target: 'actors',
      sheet: '',
      headerLine: 1,
      columns: Object.entries(columns).map(([key, field], index) => ({
        index,
        heading: key.replace(/ #\d+$/, ''),
        field,
      })),
      answers: { kind, inclusion },
      at,
      isSameSource: true,
    })),
  ];
}

/** The keys of the private columns that an import created because no field kept their values, and that the team never preferred to a field. */
export async function leftOverColumns(ctx: Reader): Promise<string[]> {
  const { rows } = await sql<{ key: string }>`
    select one #>> '{own,key}' as key from register.import as i, jsonb_array_elements(i.columns) as one
    where i.organisation_id = ${territoryOf(ctx)} and i.state in ('applied', 'undone') and one #>> '{own,key}' is not null
    group by 1 having bool_and(coalesce((one ->> 'isLeftOver')::boolean, nullif(one ->> 'field' = 'address', false)))`.execute(
    ctx.db,
  );
  return rows.map(({ key }) => key);
}

/** The keys of the columns that an import made public, for a public list's tags. */
export async function publishedTagColumns(ctx: Reader): Promise<string[]> {
  const { rows } = await sql<{ key: string }>`
    select distinct one #>> '{own,key}' as key from register.import as i, jsonb_array_elements(i.columns) as one
    where i.organisation_id = ${territoryOf(ctx)} and i.state in ('applied', 'undone')
      and (one #>> '{own,isPublic}' = 'true' or (i.state = 'applied' and one #>> '{own,becomesPublic}' = 'true'))`.execute(
    ctx.db,
  );
  return rows.map(({ key }) => key);
}
