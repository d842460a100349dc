// The preview of an import: it accounts for every row and every column of the file.

import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Lang } from '../base/i18n.ts';
import type { SheetHead } from '../tables/read-sheets.ts';
import type { SheetRow } from '../tables/sheet.ts';
import { DataTable } from '../ui/data-table.tsx';
import { Notice } from '../ui/notice.tsx';
import { columnName } from './answers.ts';
import { FoldedRows, rowsInSight } from './folded-rows.tsx';
import { choiceWords, previewWords } from './messages.ts';
import { conversionNote } from './pacific-francs.ts';
import { type PreviewTotal, PreviewTotals } from './preview-totals.tsx';
import { unreadColumns } from './propose.ts';
import type { Review } from './review.ts';
import type { Choices } from './target.ts';
import { unitRow } from './units.ts';

const outcomes = ['added', 'updated', 'merged', 'unchanged', 'empty', 'skipped'] as const;

export interface PreviewRow {
  readonly line: number;
  readonly name: string;
  /** `merged`: it adds to another row of the file, as an instalment does. `empty`: it is valid, and holds nothing to record. */
  readonly outcome: (typeof outcomes)[number];
  readonly detail: string;
}

const rowsShown = 200;

interface RowsProps {
  readonly lang: Lang;
  readonly rows: readonly PreviewRow[];
}

function RowsTable({
  lang,
  rows,
  id,
  title,
}: RowsProps & { readonly id: string; readonly title: string }): VNode {
  const w = inLang(previewWords, lang);
  return (
    <DataTable
      id={id}
      caption={title}
      hideCaption
      dense
      rows={rows}
      columns={[
        { head: w.name, cell: (row) => row.name.slice(0, 150).toWellFormed() || '—' },
        { head: w.line, cell: (row) => row.line },
        { head: w.detail, cell: (row) => row.detail },
      ]}
    />
  );
}

/** A file's rows, by what the import would do with them. Every row that is left out is named, and the first ones are in sight. */
export function PreviewRows({ lang, rows: all }: RowsProps): VNode {
  const w = inLang(previewWords, lang);
  const group = (outcome: PreviewRow['outcome']): VNode | null => {
    const rows = all.filter((one) => one.outcome === outcome);
    if (rows.length === 0) return null;
    const isSkipped = outcome === 'skipped';
    const shown = rows.slice(0, isSkipped ? rowsInSight : rowsShown);
    const rest = rows.slice(shown.length);
    const title = `${w.outcomes[outcome]} (${rows.length})`;
    const isOpen = isSkipped || (outcome !== 'unchanged' && outcome !== 'empty' && all.length <= rowsInSight);
    return (
      <FoldedRows key={outcome} title={title} isOpen={isOpen}>
        <RowsTable lang={lang} id={outcome} title={title} rows={shown} />
        {rest.length > 0 && !isSkipped && <p class="muted">{w.firstRows(rowsShown)}</p>}
        {rest.length > 0 && isSkipped && (
          <FoldedRows title={w.otherSkipped(rest.length)} isOpen={false}>
            <RowsTable lang={lang} id="other-skipped" title={w.otherSkipped(rest.length)} rows={rest} />
          </FoldedRows>
        )}
      </FoldedRows>
    );
  };
  return <div class="stack even-columns import-rows">{outcomes.map(group)}</div>;
}

interface LeftOutProps {
  readonly lang: Lang;
  readonly sheet: SheetHead;
  readonly choices: Choices;
  readonly filteredOut?: number;
}

/** What the file holds besides the rows that are read: unread columns, titles, units, and what a filter left out. */
export function LeftOut({ lang, sheet, choices, filteredOut = 0 }: LeftOutProps): VNode | null {
  const w = inLang(previewWords, lang);
  const textOf = ({ cells }: SheetRow): string =>
    cells.filter(Boolean).join(', ').slice(0, 80).toWellFormed();
  const columns = unreadColumns(sheet, choices).map(columnName);
  const units = unitRow(sheet.head, choices.headerLine);
  const notes = [
    ...(choices.columns.some((one) => one.hasPacificFrancs) ? [conversionNote[lang]] : []),
    ...(columns.length > 0 ? [choiceWords.unreadColumns[lang](columns.join(', '))] : []),
    ...sheet.head
      .filter(({ line }) => line < choices.headerLine)
      .map((row) => w.titleRow(row.line, textOf(row))),
    ...(units ? [w.unitRow(units.line, textOf(units))] : []),
    ...(filteredOut > 0 ? [w.filteredOut(filteredOut)] : []),
  ];
  if (notes.length === 0) return null;
  return (
    <ul class="import-notes">
      {notes.map((note) => (
        <li key={note}>{note}</li>
      ))}
    </ul>
  );
}

interface PreviewProps {
  readonly lang: Lang;
  readonly review: Review;
  readonly rows: readonly PreviewRow[];
  readonly notes?: readonly string[] | undefined;
  readonly totals?: readonly PreviewTotal[] | undefined;
  /** The target's own totals. */
  readonly children?: ComponentChildren;
}

export function ImportPreview({
  lang,
  review,
  rows,
  notes = [],
  totals = [],
  children,
}: PreviewProps): VNode {
  return (
    <section class="stack" aria-labelledby="rows-read">
      <h2 id="rows-read">{previewWords.rowCount[lang](review.rows.length)}</h2>
      {notes.map((note) => (
        <Notice key={note} kind="warning" text={note} />
      ))}
      <PreviewTotals lang={lang} totals={totals} />
      <PreviewRows lang={lang} rows={rows} />
      {children}
    </section>
  );
}
