import type { VNode } from 'preact';
import { inLang } from '../base/i18n.ts';
import { mailOutcome } from '../forms/mail-outcome.ts';
import type { Visit } from '../http/visit.ts';
import { EmptyState } from '../ui/empty-state.tsx';
import { listLead, setListPart } from '../ui/list-page.tsx';
import { Notice } from '../ui/notice.tsx';
import { FilterEditor } from './filter-editor.tsx';
import { lastViewAddress, lastViewCookie } from './last-view.ts';
import type { List } from './list.ts';
import { mailingsPath } from './list.ts';
import { listWords } from './messages.ts';
import { editorFrame, mainOnlyHeader, panelFrame, withoutTable } from './names.ts';
import { panelView } from './panel.tsx';
import { addressWith, type ListProps } from './props.ts';
import { filterParameters, noFilters, queryParameters, readQuery, withParameters } from './query.ts';
import { shownSections } from './rows.ts';
import { viewParts } from './saved-views.tsx';
import { SelectionBar } from './selection-bar.tsx';
import { ListTable, pageNumbers, SectionPages, type TableProps } from './table.tsx';
import { SearchForm, Toolbar } from './toolbar.tsx';
import { UnappliedNotice } from './unapplied-notice.tsx';

interface Options {
  /** The list is one section of a longer page: it keeps its search, and has neither saved views nor a remembered one. */
  readonly isSection?: boolean;
  /** Drawn between the toolbar and the rows, such as a grid that takes their place. Not called for a frame or a redirection. */
  readonly aboveRows?: () => Promise<VNode>;
}

/**
 * The whole list, for the body of its page. One a page. `page()` then draws the one-line heading with the views and the search,
 * or answers with the frame or the redirection that the request calls for.
 */
export async function listView<Row>(
  visit: Visit,
  list: List<Row>,
  { isSection, aboveRows }: Options = {},
): Promise<VNode | null> {
  const asked = { visit, list, query: readQuery(list, visit.url.searchParams, visit.lang) };
  if (!isSection && (await answersInPlaceOfPage(asked))) return null;
  const hasTable = !aboveRows || visit.request.headers.get(mainOnlyHeader) !== withoutTable;
  const [all, views, panel, above] = await Promise.all([
    // Without the table, only the number of rows is used.
    shownSections(visit, list, hasTable ? asked.query : { ...asked.query, group: null }),
    isSection ? null : viewParts(asked),
    list.panel && panelView(asked),
    aboveRows?.(),
  ]);
  const query = { ...asked.query, view: views?.current ?? null };
  const props = { visit, list, query, sections: all.filter((one) => one.total > 0) };
  const total = all.reduce((sum, one) => sum + one.total, 0);
  // A database may hold rows that only a filter shows, such as closed ones.
  const hasTools = total > 0 || filterParameters(query).length > 0 || typeof list.rows === 'function';
  const search = hasTools ? <SearchForm {...props} /> : null;
  if (views) {
    const addView = hasTools ? views.addView : null;
    const isMainOnly = visit.request.headers.has(mainOnlyHeader);
    setListPart(visit, { head: { ...views, addView, search, isMainOnly, cookie: lastViewCookie(props) } });
  }
  return (
    <div
      id="list"
      class="list"
      data-address={addressWith(props, {}, ...pageNumbers(props))}
      data-turbo-prefetch="false"
    >
      <DoneNotices visit={visit} />
      <UnappliedNotice {...props} />
      {hasTools && <Toolbar {...props} total={total} search={isSection && search} viewLinks={views?.links} />}
      {above}
      {total === 0 ? <Empty {...props} /> : <Rows {...props} total={total} hasTable={hasTable} />}
      <div class="list-footer">
        <listLead.Consumer>{(lead) => lead && <p class="lead">{lead}</p>}</listLead.Consumer>
        {hasTable &&
          props.sections.map((section) => <SectionPages key={section.id} {...props} section={section} />)}
      </div>
      {panel}
    </div>
  );
}

/** A frame is drawn without the rows, and the remembered view is an address of its own. */
async function answersInPlaceOfPage<Row>(props: ListProps<Row>): Promise<boolean> {
  const { visit } = props;
  const frame = visit.viewer.personId === null ? null : visit.request.headers.get('turbo-frame');
  const redirect = lastViewAddress(props);
  if (frame === editorFrame) setListPart(visit, { listFrame: <FilterEditor {...props} /> });
  else if (frame === panelFrame) setListPart(visit, { listFrame: await panelView(props) });
  else if (redirect) setListPart(visit, { redirect });
  else return false;
  return true;
}

function DoneNotices({ visit }: { visit: Visit }): VNode {
  const w = inLang(listWords, visit.lang);
  const sent = /^[1-9]\d{0,4}$/.exec(visit.url.searchParams.get('envoyes') ?? '');
  const changed = /^\d{1,6}$/.exec(visit.url.searchParams.get('modifiees') ?? '');
  return (
    <>
      {sent && <Notice {...mailOutcome(visit, w.queued(Number(sent[0])))} />}
      {sent && visit.site.mail !== 'none' && (
        <p>
          <a href={visit.href(mailingsPath)}>{w.followMailing}</a>
        </p>
      )}
      {changed && <Notice kind="success" text={w.changed(Number(changed[0]))} />}
    </>
  );
}

function Rows<Row>(props: TableProps<Row> & { total: number; hasTable: boolean }): VNode {
  return (
    <div id="list-rows" class="list-rows">
      {props.hasTable && <ListTable {...props} />}
      <SelectionBar {...props} pages={pageNumbers(props)} />
    </div>
  );
}

function Empty<Row>({ visit, list, query }: ListProps<Row>): VNode {
  const w = inLang(listWords, visit.lang);
  const unfiltered = queryParameters({ ...query, ...noFilters });
  const action = { path: withParameters(list.path, unfiltered), label: w.clear };
  const empty =
    filterParameters(query).length > 0 ? { title: w.noMatch, text: w.noMatchHint, action } : list.empty;
  const link = empty.action && { href: visit.href(empty.action.path), label: empty.action.label };
  return <EmptyState title={empty.title} text={empty.text} action={link} />;
}
