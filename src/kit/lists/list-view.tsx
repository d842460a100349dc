import type { VNode } from 'preact';
import { inLang, type Lang } from '../base/i18n.ts';
import { formatNumber } from '../base/numbers.ts';
import type { Visit } from '../http/visit.ts';
import { type Column, DataTable } from '../ui/data-table.tsx';
import { Notice } from '../ui/notice.tsx';
import { askedPage, pageLinks } from '../ui/paged.tsx';
import { ColumnsForm, FilterForm, HiddenFields } from './filter-form.tsx';
import { type BulkAction, type List, mailPath } from './list.ts';
import { listWords } from './messages.ts';
import {
  filterParameters,
  isShown,
  type ListQuery,
  queryParameters,
  readQuery,
  withParameters,
} from './query.ts';
import { pageSizeOf, type ShownSection, shownSections } from './rows.ts';
import { writtenValue } from './values.ts';

const selectionForm = 'list-selection';

interface Props<Row> {
  readonly visit: Visit;
  readonly list: List<Row>;
  readonly query: ListQuery<Row>;
  readonly sections: readonly ShownSection<Row>[];
}

/** The whole list, for the body of its page: filters, exports, bulk actions, tables and page links. One a page. */
export async function listView<Row>(visit: Visit, list: List<Row>): Promise<VNode> {
  const w = inLang(listWords, visit.lang);
  const query = readQuery(list, visit.url.searchParams);
  const sections = (await shownSections(visit, list, query)).filter((one) => one.total > 0);
  const props = { visit, list, query, sections };
  const isFiltered = filterParameters(query).length > 0;
  const clear = {
    path: withParameters(list.path, queryParameters({ ...query, search: '', conditions: [], any: false })),
    label: w.clear,
  };
  const sent = /^[1-9]\d{0,3}$/.exec(visit.url.searchParams.get('envoyes') ?? '');
  const changed = /^\d{1,6}$/.exec(visit.url.searchParams.get('modifiees') ?? '');
  // A database may hold rows that only a filter shows, such as closed ones.
  const hasFilters = sections.length > 0 || isFiltered || typeof list.rows === 'function';
  return (
    <div class="list">
      {sent && <Notice kind="success" text={w.queued(Number(sent[0]))} />}
      {changed && <Notice kind="success" text={w.changed(Number(changed[0]))} />}
      {hasFilters && <FilterForm visit={visit} list={list} query={query} />}
      {sections.length === 0 ? (
        <Empty
          visit={visit}
          empty={isFiltered ? { title: w.noMatch, text: w.noMatchHint, action: clear } : list.empty}
        />
      ) : (
        <>
          <Summary {...props} clear={isFiltered ? clear : null} />
          <div class="list-rows">
            <SelectionForm {...props} />
            {sections.map((section) => (
              <SectionTable key={section.id} {...props} section={section} />
            ))}
          </div>
        </>
      )}
    </div>
  );
}

function Empty({ visit, empty }: { visit: Visit; empty: List<never>['empty'] }): VNode {
  return (
    <div class="empty">
      <h2>{empty.title}</h2>
      <p>{empty.text}</p>
      {empty.action && (
        <p>
          <a class="button" data-kind="secondary" href={visit.href(empty.action.path)}>
            {empty.action.label}
          </a>
        </p>
      )}
    </div>
  );
}

function totalOf<Row>(sections: readonly ShownSection<Row>[]): number {
  return sections.reduce((sum, one) => sum + one.total, 0);
}

function Summary<Row>({
  visit,
  list,
  query,
  sections,
  clear,
}: Props<Row> & { clear: BulkAction | null }): VNode {
  const w = inLang(listWords, visit.lang);
  const file = (format: string): string =>
    visit.href(withParameters(`${list.path}.${format}`, queryParameters(query)));
  return (
    <div class="list-summary">
      <p class="results-count" role="status">
        {list.count(totalOf(sections))}
      </p>
      {clear && (
        <a class="no-print" href={visit.href(clear.path)}>
          {clear.label}
        </a>
      )}
      <ColumnsForm visit={visit} list={list} query={query} />
      <p class="list-exports no-print">
        <a href={file('xlsx')} data-turbo="false" rel="nofollow">
          {w.exportXlsx}
        </a>{' '}
        <a href={file('csv')} data-turbo="false" rel="nofollow">
          {w.exportCsv}
        </a>
      </p>
    </div>
  );
}

function bulkActions<Row>(list: List<Row>, lang: Lang): BulkAction[] {
  const mail = list.recipients ? [{ path: mailPath(list.path), label: listWords.write[lang] }] : [];
  return [...mail, ...(list.actions ?? [])];
}

/** The query with the page number of each table. */
function pageParameters<Row>({ visit, query, sections }: Props<Row>): [string, string][] {
  const pages = sections.map((one): [string, string] => [one.id, visit.url.searchParams.get(one.id) ?? '']);
  return [...queryParameters(query), ...pages.filter(([id]) => askedPage(visit, id) > 1)];
}

/** The rows' checkboxes belong to this form, so Enter on one of them opens the first action. */
function SelectionForm<Row>(props: Props<Row>): VNode | null {
  const { visit, list, sections } = props;
  const w = inLang(listWords, visit.lang);
  const actions = bulkActions(list, visit.lang);
  if (!actions[0]) return null;
  const total = totalOf(sections);
  const shown = sections.reduce((sum, one) => sum + one.rows.length, 0);
  return (
    <form
      id={selectionForm}
      class="list-selection no-print"
      method="get"
      action={visit.href(actions[0].path)}
    >
      <HiddenFields parameters={pageParameters(props)} />
      <label for="list-scope">{w.selection}</label>
      <select id="list-scope" name="selection">
        <option value="lignes">{w.ticked}</option>
        {shown < total && <option value="page">{w.thisPage(formatNumber(shown, visit.lang))}</option>}
        <option value="tout">{w.allRows(formatNumber(total, visit.lang))}</option>
      </select>
      {actions.map(({ path, label }) => (
        <button key={path} class="button" data-kind="secondary" type="submit" formaction={visit.href(path)}>
          {label}
        </button>
      ))}
      <button
        class="button"
        data-kind="quiet"
        type="submit"
        formaction={visit.href(`${list.path}.xlsx`)}
        data-turbo="false"
      >
        {w.exportSelection}
      </button>
    </form>
  );
}

function SectionTable<Row>({ section, ...props }: Props<Row> & { section: ShownSection<Row> }): VNode {
  const { visit, list } = props;
  const w = inLang(listWords, visit.lang);
  const id = list.sections ? section.id : 'liste';
  const url = new URL(withParameters(visit.url.pathname, pageParameters(props)), visit.url);
  const checkbox = (row: Row): VNode => (
    <input
      type="checkbox"
      form={selectionForm}
      name="ligne"
      value={list.key(row)}
      aria-label={w.select(list.name(row))}
    />
  );
  const paging = { label: section.caption, parameter: section.id, anchor: id, size: pageSizeOf(list) };
  return (
    <>
      <DataTable
        id={id}
        caption={section.caption}
        hideCaption={!list.sections}
        note={section.note}
        rows={section.rows}
        columns={tableColumns(props, section.rows, id)}
        selection={bulkActions(list, visit.lang).length > 0 && { head: w.selection, cell: checkbox }}
      />
      {pageLinks({ ...visit, url }, section.total, paging)}
    </>
  );
}

function tableColumns<Row>(
  { visit, list, query }: Props<Row>,
  rows: readonly Row[],
  anchor: string,
): Column<Row>[] {
  const current = query.sort ?? { id: list.sortedBy, descending: false };
  return list.columns.flatMap((column): Column<Row>[] => {
    if (column === false) return [];
    if (column.type === 'links') return rows.some((row) => column.cell(row)) ? [column] : [];
    if (!isShown(column, query)) return [];
    const isCurrent = current.id === column.id;
    const next = { id: column.id, descending: isCurrent && !current.descending };
    const address = withParameters(list.path, queryParameters({ ...query, sort: next }));
    const direction = current.descending ? 'descending' : 'ascending';
    return [
      {
        head: column.head,
        cell: column.cell ?? writtenValue(column, visit.lang),
        num: column.type === 'number' || column.type === 'money',
        sort: column.sortable !== false && {
          href: `${visit.href(address)}#${anchor}`,
          direction: isCurrent ? direction : undefined,
        },
      },
    ];
  });
}
