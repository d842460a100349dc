// A list's rows as a plain table: headings that sort, tick boxes, group rows.
import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '../base/i18n.ts';
import { formatNumber } from '../base/numbers.ts';
import { type Column, DataTable } from '../ui/data-table.tsx';
import { Icon } from '../ui/icons/icon.tsx';
import { askedPage, pageLinks } from '../ui/paged.tsx';
import { ChoiceTag, defaultCell } from './cells.tsx';
import { listWords } from './messages.ts';
import { panelFrame, selectionForm } from './names.ts';
import { addressWith, type ListProps } from './props.ts';
import { inPageOrder, isShown, queryParameters, withParameters } from './query.ts';
import { pageSizeOf, type ShownGroup, type ShownSection } from './rows.ts';
import { bulkActions } from './selection-bar.tsx';

export interface TableProps<Row> extends ListProps<Row> {
  readonly sections: readonly ShownSection<Row>[];
}

type ShownColumn<Row> = Column<Row> & { readonly id?: string };

/** A longer text wraps. Shorter ones keep their row on one line. */
const oneLineMax = 140;

/** The page number of each table that is past its first. */
export function pageNumbers<Row>({ visit, sections }: TableProps<Row>): [string, string][] {
  return sections
    .filter(({ id }) => askedPage(visit, id) > 1)
    .map(({ id }) => [id, String(askedPage(visit, id))]);
}

function hasSections<Row>({ list, query }: ListProps<Row>): boolean {
  return list.sections !== undefined && query.group === null;
}

/** One table: the list's own sections, like the reader's groups, are headings among its rows. */
export function ListTable<Row>(props: TableProps<Row>): VNode {
  const { visit, list, sections } = props;
  const w = inLang(listWords, visit.lang);
  const rows = sections.flatMap((one) => one.rows);
  const columns = tableColumns(props, rows);
  const isSelectable = bulkActions(list, visit).length > 0;
  const box = { type: 'checkbox', form: selectionForm } as const;
  const checkbox = (row: Row): VNode => (
    <input {...box} name="ligne" value={list.key(row)} aria-label={w.select(list.name(row))} />
  );
  const pageBox = (
    <input {...box} id="list-page-box" name="selection" value="page" aria-label={w.selectPage} />
  );
  const layout = { ...props, columns, isSelectable };
  const groups = hasSections(props)
    ? sections.map((one) => ({ heading: <SectionRow {...layout} section={one} />, rows: one.rows }))
    : sections[0]?.grouped?.groups.map((one) => ({
        heading: <GroupRow {...layout} group={one} />,
        rows: one.rows,
      }));
  return (
    <DataTable
      id="liste"
      caption={list.title}
      hideCaption
      scroll
      rows={rows}
      groups={groups}
      columns={columns}
      selection={isSelectable && { head: w.selection, cell: checkbox, control: pageBox }}
    />
  );
}

export function SectionPages<Row>(props: TableProps<Row> & { section: ShownSection<Row> }): VNode | null {
  const { visit, list, query, section } = props;
  const address = withParameters(visit.url.pathname, [...queryParameters(query), ...pageNumbers(props)]);
  const paging = { label: section.caption, parameter: section.id, size: pageSizeOf(list) };
  const anchor = hasSections(props) ? section.id : 'liste';
  const lines = section.grouped?.lines ?? section.total;
  const links = pageLinks({ ...visit, url: new URL(address, visit.url) }, lines, { ...paging, anchor });
  if (!links || !hasSections(props)) return links;
  return (
    <div class="list-section-pages">
      {section.caption} {links}
    </div>
  );
}

function tableColumns<Row>(props: TableProps<Row>, rows: readonly Row[]): ShownColumn<Row>[] {
  const { visit, list, query } = props;
  const current = query.sort ?? { id: list.sortedBy, descending: false };
  const [first, ...others] = inPageOrder(list.columns).flatMap((column): ShownColumn<Row>[] => {
    if (column === false) return [];
    if (column.type === 'links') return rows.some((row) => column.cell(row)) ? [column] : [];
    if (!isShown(column, query)) return [];
    const isCurrent = current.id === column.id;
    const address = addressWith(props, {
      sort: { id: column.id, descending: isCurrent && !current.descending },
    });
    const direction = current.descending ? 'descending' : 'ascending';
    return [
      {
        id: column.id,
        head: column.head,
        cell: column.cell ?? defaultCell(column, visit.lang),
        num: column.type === 'number' || column.type === 'money',
        text: column.type === 'text' && rows.some((row) => (column.value(row)?.length ?? 0) > oneLineMax),
        wraps: column.wraps === true,
        sort: column.sortable !== false && {
          href: address,
          direction: isCurrent ? direction : undefined,
        },
      },
    ];
  });
  if (!first) return [];
  const named = (row: Row, index: number): ComponentChildren => (
    <div class="list-name">
      <div>{first.cell(row, index)}</div>
      {list.panel && (
        <a
          class="tool no-print"
          href={addressWith(props, {}, ...pageNumbers(props), ['fiche', list.key(row)])}
          aria-label={listWords.preview[visit.lang](list.name(row))}
          data-turbo-frame={panelFrame}
          data-panel-key={list.key(row)}
          rel="nofollow"
        >
          <Icon name="panel" />
        </a>
      )}
    </div>
  );
  return [{ ...first, cell: named }, ...others];
}

interface HeadingProps<Row> extends TableProps<Row> {
  readonly columns: readonly ShownColumn<Row>[];
  readonly isSelectable: boolean;
}

function SectionRow<Row>(props: HeadingProps<Row> & { section: ShownSection<Row> }): VNode {
  const { id, caption, note, total } = props.section;
  return (
    <tr class="table-group">
      {props.isSelectable && <td class="table-select" />}
      <th id={id} scope="rowgroup">
        {caption} <span class="group-count">{formatNumber(total, props.visit.lang)}</span>
      </th>
      {props.columns.length > 1 && (
        <td colspan={props.columns.length - 1}>{note && <small>{note}</small>}</td>
      )}
    </tr>
  );
}

function GroupRow<Row>(props: HeadingProps<Row> & { group: ShownGroup<Row> }): VNode {
  const { visit, query, group, columns } = props;
  const w = inLang(listWords, visit.lang);
  const others = query.collapsed.filter((key) => key !== group.key);
  const collapsed = group.isCollapsed ? others : [...others, group.key];
  return (
    <tr class="table-group">
      {props.isSelectable && <td class="table-select" />}
      <th scope="rowgroup">
        <a
          href={addressWith(props, { collapsed }, ...pageNumbers(props))}
          aria-expanded={!group.isCollapsed}
          rel="nofollow"
        >
          <Icon name={group.isCollapsed ? 'right' : 'down'} />
          <ChoiceTag label={group.label} colour={group.colour} />{' '}
          <span class="group-count">{formatNumber(group.keys.length, visit.lang)}</span>
        </a>
      </th>
      {columns.slice(1).map(({ id, head }) => {
        const sum = group.sums.find((one) => one.column === id && one.known > 0);
        return (
          <td key={head} class={sum && 'num'}>
            {sum && (
              <>
                <small>{sum.coverage ? w.partialSum(sum.coverage) : w.sum}</small> {sum.text}
              </>
            )}
          </td>
        );
      })}
    </tr>
  );
}
