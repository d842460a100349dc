import type { VNode } from 'preact';
import { inLang, type Lang } from '../base/i18n.ts';
import { DataTable } from '../ui/data-table.tsx';
import { shortImportWords } from './messages.ts';

const outcomes = ['skipped', 'added', 'updated', 'unchanged'] as const;

export interface PreviewRow {
  readonly line: number;
  readonly name: string;
  readonly outcome: (typeof outcomes)[number];
  readonly detail: string;
}

const rowsShown = 200;

/** A file's rows, by what the import would do with them. Every row that is left out is named. */
export function PreviewRows({ lang, rows: all }: { lang: Lang; rows: readonly PreviewRow[] }): VNode {
  const w = inLang(shortImportWords, lang);
  const table = (outcome: PreviewRow['outcome']): VNode | null => {
    const rows = all.filter((one) => one.outcome === outcome);
    if (rows.length === 0) return null;
    const shown = outcome === 'skipped' ? rows : rows.slice(0, rowsShown);
    const title = `${w.outcomes[outcome]} (${rows.length})`;
    return (
      <details key={outcome} open={outcome !== 'unchanged' && rows.length <= 20}>
        <summary>{title}</summary>
        <DataTable
          id={outcome}
          caption={title}
          hideCaption
          note={shown.length < rows.length ? w.firstRows(rowsShown) : undefined}
          dense
          rows={shown}
          columns={[
            { head: w.name, cell: (row) => row.name.slice(0, 150) || '—' },
            { head: w.line, cell: (row) => row.line },
            { head: w.detail, cell: (row) => row.detail },
          ]}
        />
      </details>
    );
  };
  return <>{outcomes.map(table)}</>;
}
