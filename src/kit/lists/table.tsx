// A list's rows as a plain table: headings that sort, tick boxes, group rows.
import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '../base/i18n.ts';
import { formatNumber } from '../base/numbers.ts';
import { type Column, DataTable } from '../ui/data-table.tsx';
import { Icon } from '../ui/menu.tsx';
import { askedPage, pageLinks } from '../ui/paged.tsx';
import { ChoiceTag, defaultCell } from './cells.tsx';
import { listWords } from './messages.ts';
import { panelFrame, selectionForm } from './names.ts';
import { addressWith, type ListProps } from './props.ts';
import { isShown, queryParameters, withParameters } from './query.ts';
import { pageSizeOf, type ShownGroup, type ShownSection } from './rows.ts';
import { bulkActions } from './selection-bar.tsx';

export interface TableProps<Row> extends ListProps<Row> {
  readonly sections: readonly ShownSection<Row>[];
}

type SectionProps<Row> = TableProps<Row> & { readonly section: ShownSection<Row> };
type ShownColumn<Row> = Column<Row> & { readonly id?: string };

/** A longer text wraps. Shorter ones keep their row on one line. */
const oneLineMax = 140;

/** The page number of each table that is past its first. */
export function pageNumbers<Row>({ visit, sections }: TableProps<Row>): [string, string][] {
  return sections
    .filter(({ id }) => askedPage(visit, id) > 1)
    .map(({ id }) => [id, String(askedPage(visit, id))]);
}

export function hasSections<Row>({ list, query }: ListProps<Row>): boolean {
  return list.sections !== undefined && query.group === null;
}

export function SectionTable<Row>(props: SectionProps<Row>): VNode {
  const { visit, list, section } = props;
  const w = inLang(listWords, visit.lang);
  const columns = tableColumns(props);
  const isSelectable = bulkActions(list, visit.lang).length > 0;
  const checkbox = (row: Row): VNode => (
    <input
      type="checkbox"
      form={selectionForm}
      name="ligne"
      value={list.key(row)}
      aria-label={w.select(list.name(row))}
    />
  );
  const pageBox = section === props.sections[0] && (
    <input
      id="list-page-box"
      type="checkbox"
      form={selectionForm}
      name="selection"
      value="page"
      aria-label={w.selectPage}
    />
  );
  return (
    <DataTable
      id={hasSections(props) ? section.id : 'liste'}
      caption={section.caption}
      hideCaption={!hasSections(props)}
      note={section.note}
      scroll
      rows={section.rows}
      groups={section.grouped?.groups.map((group) => ({
        heading: <GroupRow {...props} group={group} columns={columns} isSelectable={isSelectable} />,
        rows: group.rows,
      }))}
      columns={columns}
      selection={isSelectable && { head: w.selection, cell: checkbox, control: pageBox }}
    />
  );
}

export function SectionPages<Row>(props: SectionProps<Row>): VNode | null {
  const { visit, list, query, section } = props;
  const url = new URL(
    withParameters(visit.url.pathname, [...queryParameters(query), ...pageNumbers(props)]),
    visit.url,
  );
  const paging = { label: section.caption, parameter: section.id, size: pageSizeOf(list) };
  const anchor = hasSections(props) ? section.id : 'liste';
  return pageLinks({ ...visit, url }, section.grouped?.lines ?? section.total, { ...paging, anchor });
}

function tableColumns<Row>(props: SectionProps<Row>): ShownColumn<Row>[] {
  const { visit, list, query, section } = props;
  const current = query.sort ?? { id: list.sortedBy, descending: false };
  const [first, ...others] = list.columns.flatMap((column): ShownColumn<Row>[] => {
    if (column === false) return [];
    if (column.type === 'links') return section.rows.some((row) => column.cell(row)) ? [column] : [];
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
        text:
          column.type === 'text' && section.rows.some((row) => (column.value(row)?.length ?? 0) > oneLineMax),
        sort: column.sortable !== false && {
          href: hasSections(props) ? `${address}#${section.id}` : address,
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

interface GroupProps<Row> extends TableProps<Row> {
  readonly group: ShownGroup<Row>;
  readonly columns: readonly ShownColumn<Row>[];
  readonly isSelectable: boolean;
}

function GroupRow<Row>(props: GroupProps<Row>): VNode {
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
