// How the grid draws and edits each column.
import type { ColDef, ICellRendererParams } from 'ag-grid-community';
import { contactHref } from '#kit/base/contact-link.ts';
import { panelFrame } from '#kit/lists/names.ts';
import { type EditorParams, OneChoice, SeveralChoices, SeveralLines } from './editors.island.ts';
import { choiceTag, element } from './element.island.ts';
import { type GridColumn, groupedText } from './grid.rules.ts';
import { fill, type GridWords } from './grid-words.rules.ts';
import type { Section } from './sections.rules.ts';
import { canEdit, labelsOf, type Sheet, type SheetRow, textAt } from './sheet.island.ts';

/** What the cells need of the grid. */
export interface CellContext {
  readonly sheet: Sheet;
  readonly words: GridWords;
  isInRange(row: number, column: string): boolean;
  isTicked(row: SheetRow | undefined): boolean;
  toggleGroup(section: Section<SheetRow>): void;
  /** The address that opens this row in the side panel. */
  panelAddress(key: string): string;
}

export function headText({ head, audience, isEditable }: GridColumn, words: GridWords): string {
  const notes = [words[audience === 'team' ? 'private' : audience], !isEditable && words.readOnly];
  return `${head} (${notes.filter(Boolean).join(', ')})`;
}

export function usualWidth({ id, head, isMultiple, isNumber, link }: GridColumn): number {
  const forCells = id === 'name' ? 240 : isMultiple || link === 'email' ? 220 : isNumber ? 110 : 140;
  return Math.max(forCells, Math.min(260, head.length * 7 + 56));
}

/** Whether each name has its row's summary under it. It is settled when the grid is made, as the rows' height is. */
export function showsSummaries({ rows }: Sheet['page']): boolean {
  return openedOnPhone && rows.some((row) => row.summary !== undefined);
}

const openedOnPhone = innerWidth < 640;

export function columnDefinition(column: GridColumn, context: CellContext): ColDef<SheetRow, string> {
  const { id, choices } = column;
  const { sheet, words } = context;
  // A new choice does not make the definitions again, which would close an open editor.
  const latest = (): GridColumn => sheet.page.columns.find((one) => one.id === id) ?? column;
  const isName = id === 'name';
  return {
    colId: id,
    headerName: headText(column, words),
    minWidth: isName && showsSummaries(sheet.page) ? 232 : 64,
    ...(isName && { cellAriaRole: 'rowheader', lockPosition: 'left' }),
    // On a phone, a pinned name would leave no room for the other columns.
    pinned: isName && innerWidth >= 768 && 'left',
    lockPinned: true,
    type: column.isNumber ? 'rightAligned' : [],
    // The server sorts.
    comparator: () => 0,
    editable: ({ data }) => canEdit(data, column),
    valueGetter: ({ data }) => (data ? textAt(data, id) : ''),
    // Called at once, unlike the grid's events: an undo typed next comes after this edit.
    valueSetter: ({ data, newValue }) => {
      sheet.addChoices(latest(), newValue ?? '');
      sheet.save([{ row: data, column: id, text: newValue ?? '', isTyped: true }]);
      return false;
    },
    cellRenderer: ({ data, eGridCell }: ICellRendererParams<SheetRow>) => {
      eGridCell.ariaReadOnly = canEdit(data, column) ? null : 'true';
      eGridCell.ariaSelected = context.isTicked(data) ? 'true' : null;
      const content = data && !data.heads ? cellContent(data, latest(), context) : null;
      eGridCell.ariaLabel = content && nameWithoutLink(content);
      return data?.heads ? groupContent(data.heads, column, context) : (content ?? '');
    },
    cellClassRules: {
      'grid-range': ({ rowIndex, data }) => !data?.heads && context.isInRange(rowIndex, id),
      'grid-wrong': ({ data }) => Boolean(data?.entries.get(id)?.fault),
      'grid-unsaved': ({ data }) => data?.entries.get(id)?.fault === null,
      'grid-read-only': ({ data }) => !data?.heads && !canEdit(data, column),
    },
    cellEditorSelector: ({ data }) => {
      const params: EditorParams = { gridColumn: latest(), words };
      const popup = { params, popup: true, popupPosition: 'under' } as const;
      if (choices) return { ...popup, component: column.isMultiple ? SeveralChoices : OneChoice };
      return textAt(data, id).includes('\n') ? { params, popup: true, component: SeveralLines } : undefined;
    },
  };
}

/** A cell's link repeats its text, which would be read twice. Null without a link. */
function nameWithoutLink(content: HTMLElement): string | null {
  const parts = [...content.children].filter((one) => !one.matches('.grid-link'));
  if (parts.length === content.children.length) return null;
  return parts.map((one) => one.ariaLabel ?? one.textContent).join(', ');
}

function hiddenText(text: string): HTMLElement {
  return element('span', { className: 'visually-hidden' }, text);
}

function padlock(label: string): HTMLElement {
  return element('span', { className: 'padlock', role: 'img', ariaLabel: label, title: label });
}

function shownText(text: string, column: GridColumn, shownAs?: string): (Node | string)[] {
  if (column.isNumber) return [groupedText(text, column, document.documentElement.lang)];
  if (!column.choices) return [text.replace(/^https?:\/\/(www\.)?/, '')];
  const choices = labelsOf(column, text).map(
    (label) => column.choices?.find((one) => one.label === label) ?? { label, colour: null },
  );
  return choices.flatMap((choice, rank) => {
    if (rank === 0) return choiceTag({ ...choice, label: shownAs ?? choice.label });
    return [choice.colour && choices[rank - 1]?.colour ? hiddenText(' ; ') : ' ; ', choiceTag(choice)];
  });
}

/** At the end of the cell, so that a click on its text still selects it. */
function cellLink(href: string, label: string, kind: string): HTMLElement {
  const link = element('a', { href, tabIndex: -1, title: label, ariaLabel: label, className: 'grid-link' });
  link.dataset['kind'] = kind;
  if (kind === 'panel') link.dataset['turboFrame'] = panelFrame;
  return kind === 'link' ? Object.assign(link, { target: '_blank', rel: 'noreferrer' }) : link;
}

function cellContent(row: SheetRow, column: GridColumn, { words, panelAddress }: CellContext): HTMLElement {
  const { id, link } = column;
  const [text, entry] = [textAt(row, id), row.entries.get(id)];
  const shownAs = row.saved?.shownAs?.[id]?.[text];
  const content = element(
    'span',
    { className: 'grid-cell', title: entry?.fault ?? shownAs ?? text },
    element('bdi', {}, ...(entry?.fault ? [text] : shownText(text, column, shownAs))),
  );
  if (entry?.fault) content.append(hiddenText(` ${entry.fault}`));
  if (id === 'name' && row.saved?.cells['visibility'] === words.teamOnly)
    content.append(padlock(words.teamOnly));
  if (id === 'name' && row.saved?.closure)
    content.append(' ', element('span', { className: 'tag' }, row.saved.closure));
  if (id === 'name' && openedOnPhone && row.saved?.summary)
    content.append(element('small', { className: 'grid-summary' }, row.saved.summary));
  if (row.saved?.confidential?.includes(id)) content.prepend(padlock(words.confidential));
  if (id === 'name' && row.saved)
    content.append(cellLink(panelAddress(row.saved.key), fill(words.open, { name: text }), 'panel'));
  else if (id === 'name' && text === '') content.prepend(element('i', {}, words.newRow));
  else if (link && text !== '' && !entry) {
    const href = link === 'link' ? /^https?:\/\/.*/.exec(text)?.[0] : contactHref(link, text);
    if (href) content.append(cellLink(href, fill(words[link], { name: text }), link));
  }
  return content;
}

function groupContent(
  section: Section<SheetRow>,
  { id }: GridColumn,
  context: CellContext,
): HTMLElement | '' {
  const { group, isFolded } = section;
  const sum = group?.sums[id];
  if (group && id === 'name')
    return element(
      'button',
      {
        type: 'button',
        className: 'grid-group',
        tabIndex: -1,
        ariaExpanded: String(!isFolded),
        onclick: () => context.toggleGroup(section),
      },
      group.colour ? choiceTag(group) : element('bdi', {}, group.label),
      ' ',
      element('small', {}, group.count.toLocaleString(document.documentElement.lang)),
    );
  if (!sum?.text) return '';
  const coverage = sum.coverage ? [element('small', {}, `(${sum.coverage})`), ' '] : [];
  return element(
    'span',
    { className: 'grid-sum' },
    ...coverage,
    hiddenText(`${context.words.sum} `),
    sum.text,
  );
}
