import { declaredTables } from '#kit/context/declared-tables.ts';
import { csvChunks } from '#kit/formats/csv-stream.ts';
import { streamOf } from '#kit/http/stream-of.ts';
import { type DataWithFiles, readmeLine, type TerritoryFiles } from '#kit/http/territory-files.ts';
import { declaredRows } from './declared.queries.ts';

/** What the download holds: the files that features write, then the tables' own CSV files. */
export function declaredFiles(data: readonly DataWithFiles[]): TerritoryFiles[] {
  const tables = declaredTables(data).flatMap((table): TerritoryFiles | [] => {
    const csv = table.download;
    if (typeof csv !== 'object' || 'none' in csv) return [];
    return {
      contents: readmeLine(csv.file, csv.about),
      async *write({ ctx }) {
        const rows = await declaredRows(ctx, table, csv);
        if (rows)
          yield {
            path: csv.file.split('/'),
            content: streamOf(csvChunks(rows.heads, rows.batches, (cells) => cells)),
          };
      },
    };
  });
  return [...data.flatMap((one) => one.territoryFiles ?? []), ...tables];
}
