import { readAhead } from '#kit/formats/csv-stream.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { List } from '#kit/lists/list.ts';
import type { StoredActor } from '#register/actors/fields/field.rules.ts';
import { archivedList } from '#register/team-table/editing/archive.page.tsx';
import type { ArchivedActor } from '#register/team-table/editing/queries.ts';
import { listColumn } from '#register/team-table/table/columns.rules.ts';
import { tableExportNames } from '#register/team-table/table/export-names.rules.ts';
import { linkKeyType } from '#register/team-table/table/links/rules.ts';
import { tableWords } from '#register/team-table/table/messages.ts';
import { readActors, readTableFields, readTableYears } from '#register/team-table/table/rows.queries.ts';

/** The columns of the list of archived actors, then every column of the table. */
export async function archivedTable(
  visit: Visit,
  archived: readonly ArchivedActor[],
): Promise<List<ArchivedActor & StoredActor>> {
  const { ctx, lang } = visit;
  const { path, title, fileName, exportNames, count, key, name, columns, empty } = await archivedList(visit);
  const fields = (await readTableFields(ctx)).filter(
    (field) => field.key !== 'name' && !linkKeyType(field.key),
  );
  const years = await readTableYears(ctx);
  const keys = fields.map((field) => field.key);
  const withValues = async (some: readonly ArchivedActor[]): Promise<(ArchivedActor & StoredActor)[]> => {
    const ids = some.map((one) => one.id);
    const stored = new Map((await readActors(ctx, { ids }, keys)).map((one) => [one.id, one]));
    return some.flatMap((one) => {
      const actor = stored.get(one.id);
      return actor ? { ...one, ...actor } : [];
    });
  };
  return {
    path,
    title,
    fileName,
    exportNames: { ...tableExportNames, ...exportNames },
    count,
    key,
    name,
    empty,
    // It is only exported, and whole.
    rows: [],
    batches: () => readAhead(archived, withValues),
    keys: async () => archived.map((one) => one.slug),
    columns: [
      ...columns,
      { id: 'id', head: tableWords.id[lang], type: 'text', value: (actor) => actor.slug },
      ...fields.map((field) => listColumn(field, lang, years)),
    ],
  };
}
