// How the grid draws and edits each column.
import type { ColDef, ICellRendererParams } from 'ag-grid-community';
import { type ChoiceParams, OneChoice, SeveralChoices, SeveralLines } from './editors.island.ts';
import { element } from './element.island.ts';
import type { GridColumn } from './grid.rules.ts';
import type { GridWords } from './grid-words.rules.ts';
import { type Sheet, type SheetRow, textAt } from './sheet.island.ts';

export function columnDefinition(
  column: GridColumn,
  words: GridWords,
  sheet: Sheet,
  isInRange: (row: number, column: string) => boolean,
): ColDef<SheetRow, string> {
  const { id, head, choices } = column;
  const sort = new URLSearchParams(location.search).get('tri');
  const headerName = column.isPrivate ? `${head} (${words.private})` : head;
  const params: ChoiceParams = { choices: choices ?? [], label: head, done: words.done };
  const isPhone = innerWidth < 768;
  const isWide = id === 'name' || column.isMultiple;
  return {
    colId: id,
    headerName,
    minWidth: 80,
    initialWidth: Math.max(
      isWide ? 210 : column.isNumber ? 110 : 140,
      Math.min(260, headerName.length * 8 + 44),
    ),
    // On a phone, a pinned name would leave no room for the other columns.
    pinned: id === 'name' && !isPhone,
    type: column.isNumber ? 'rightAligned' : [],
    initialSort: sort === id ? 'asc' : sort === `-${id}` ? 'desc' : null,
    // The server sorts.
    comparator: () => 0,
    editable: column.isEditable,
    valueGetter: ({ data }) => (data ? textAt(data, id) : ''),
    // Called at once, unlike the grid's events: an undo typed next comes after this edit.
    valueSetter: ({ data, newValue }) => {
      sheet.save([{ row: data, column: id, text: newValue ?? '' }]);
      return false;
    },
    cellRenderer: ({ data }: ICellRendererParams<SheetRow>) => (data ? cellContent(data, id, words) : ''),
    cellClassRules: {
      'grid-range': ({ rowIndex }) => isInRange(rowIndex, id),
      'grid-wrong': ({ data }) => Boolean(data?.entries.get(id)?.fault),
      'grid-unsaved': ({ data }) => data?.entries.get(id)?.fault === null,
      'grid-read-only': () => !column.isEditable,
    },
    cellEditorSelector: ({ data }) =>
      !choices && textAt(data, id).includes('\n')
        ? { component: SeveralLines, params, popup: true }
        : undefined,
    ...(choices && {
      cellEditor: column.isMultiple ? SeveralChoices : OneChoice,
      cellEditorPopup: column.isMultiple,
      cellEditorParams: params,
    }),
  };
}

function cellContent(row: SheetRow, column: string, words: GridWords): HTMLElement {
  const text = textAt(row, column);
  const fault = row.entries.get(column)?.fault;
  const shown = fault ? text : text.replace(/^https?:\/\/(www\.)?/, '');
  const content = element(
    'span',
    { className: 'grid-cell', title: fault ?? text },
    element('bdi', {}, shown),
  );
  if (fault) content.append(element('span', { className: 'visually-hidden' }, ` ${fault}`));
  if (column !== 'name') return content;
  if (row.saved) {
    const link = { href: row.saved.href, tabIndex: -1, title: words.open, ariaLabel: words.open };
    content.append(element('a', link));
  } else if (text === '') content.prepend(element('i', {}, words.newRow));
  return content;
}
