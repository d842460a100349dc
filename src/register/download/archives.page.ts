import type { Visit } from '#kit/http/visit.ts';
import type { List } from '#kit/lists/list.ts';
import { archivedList } from '../editing/archive.page.tsx';
import type { ArchivedActor } from '../editing/queries.ts';
import type { StoredActor } from '../fields/field.rules.ts';
import { listColumn } from '../table/columns.rules.ts';
import { tableExportNames } from '../table/export-names.rules.ts';
import { tableWords } from '../table/messages.ts';
import { readActors, readTableFields, readTableYears } from '../table/rows.queries.ts';

/** The columns of the list of archived actors, then every column of the table. */
export async function archivedTable(
  visit: Visit,
  archived: readonly ArchivedActor[],
): Promise<List<ArchivedActor & StoredActor>> {
  const { ctx, lang } = visit;
  const { path, title, fileName, exportNames, count, key, name, columns, empty } = await archivedList(visit);
  const fields = (await readTableFields(ctx)).filter((field) => field.key !== 'name');
  const years = await readTableYears(ctx);
  const ids = archived.map((one) => one.id);
  const keys = fields.map((field) => field.key);
  const stored = new Map((await readActors(ctx, { ids }, keys)).map((one) => [one.id, one]));
  return {
    path,
    title,
    fileName,
    exportNames: { ...tableExportNames, ...exportNames },
    count,
    key,
    name,
    empty,
    rows: archived.flatMap((one) => {
      const actor = stored.get(one.id);
      return actor ? { ...one, ...actor } : [];
    }),
    columns: [
      ...columns,
      { id: 'id', head: tableWords.id[lang], type: 'text', value: (actor) => actor.slug },
      ...fields.map((field) => listColumn(field, lang, years)),
    ],
  };
}
