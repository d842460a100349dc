// The row above a list: its chips, and the menus that filter, group, choose columns and export.
import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Lang } from '../base/i18n.ts';
import { Icon } from '../ui/icons/icon.tsx';
import { Menu } from '../ui/menu.tsx';
import { chipText } from './chip-text.ts';
import { FilterEditor, OptionSearch } from './filter-editor.tsx';
import { type Condition, type Filter, filtersOf, isUnreadable } from './filters.ts';
import { HiddenFields } from './hidden-fields.tsx';
import { chipWords, listWords } from './messages.ts';
import { editorFrame } from './names.ts';
import { addressWith, type ListProps } from './props.ts';
import {
  canGroup,
  filterParameters,
  isShown,
  noFilters,
  offeredColumns,
  queryParameters,
  withParameters,
} from './query.ts';

/** How many chips the row holds before it stops suggesting the usual filters. */
const suggestedMax = 4;

interface Props<Row> extends ListProps<Row> {
  readonly total: number;
  /** For a list whose search is not in the page's heading. */
  readonly search: ComponentChildren;
  /** More links for the last menu. */
  readonly viewLinks: ComponentChildren;
}

export function Toolbar<Row>(props: Props<Row>): VNode {
  const { visit, list, query, total } = props;
  const w = inLang(listWords, visit.lang);
  const filters = filtersOf(list).filter((one) => one.type !== 'choice' || one.choices.length > 0);
  const unused = filters.filter((one) => !query.conditions.some(({ filter }) => filter.id === one.id));
  const suggested = unused
    .filter((one) => one.type === 'choice' && one.filter)
    .slice(0, Math.max(0, suggestedMax - query.conditions.length));
  const filtered = (path: string): string => visit.href(withParameters(path, queryParameters(query)));
  const file = (format: string): string => filtered(`${list.path}.${format}`);
  return (
    <div id="list-toolbar" class="list-toolbar" data-keep-focus="">
      {/* biome-ignore lint/a11y/useSemanticElements: these are links and several forms, not one form's fields */}
      <div id="list-filters" class="list-filters" role="group" aria-label={w.filters(list.title)}>
        {props.search}
        {query.conditions.map((condition, rank) => (
          <Chip key={condition.filter.id} {...props} condition={condition} rank={rank} />
        ))}
        {suggested.map((filter) => (
          <span key={filter.id} id={`chip-${filter.id}`} class="chip no-print" data-state="unused">
            <EditorLink {...props} filter={filter}>
              <span>{filter.label}</span>
              <Icon name="down" />
            </EditorLink>
          </span>
        ))}
        <AddFilter {...props} filters={filters} />
        {filterParameters(query).length > 0 && (
          <a
            id="list-clear"
            class="tool no-print"
            href={addressWith(props, noFilters)}
            aria-label={w.clear}
            rel="nofollow"
          >
            {w.clearShort}
          </a>
        )}
      </div>
      <FilterEditor {...props} />
      <div id="list-tools" class="list-tools">
        <p id="list-count" class="results-count" role="status">
          {list.count(total)}
        </p>
        <div class="list-menus">
          <GroupMenu {...props} filters={filters.filter(canGroup)} />
          <ColumnsMenu {...props} />
          <Menu id="list-more" icon="more" label={w.moreTools}>
            <div class="list-exports">
              <a href={file('xlsx')} data-turbo="false" rel="nofollow">
                {w.exportXlsx}
              </a>{' '}
              <a href={file('csv')} data-turbo="false" rel="nofollow">
                {w.exportCsv}
              </a>
              {list.downloads?.map(({ path, label }) => (
                <a key={path} href={filtered(path)} data-turbo="false" rel="nofollow">
                  {label}
                </a>
              ))}
            </div>
            {props.viewLinks}
          </Menu>
        </div>
      </div>
    </div>
  );
}

export function SearchForm<Row>({ visit, list, query }: ListProps<Row>): VNode {
  const w = inLang(listWords, visit.lang);
  return (
    <form
      id="list-search"
      class="list-search no-print"
      method="get"
      action={visit.href(list.path)}
      data-list-form=""
    >
      <input
        id="list-q"
        name="q"
        type="search"
        maxlength={100}
        value={query.search}
        autocomplete="off"
        aria-label={w.search}
        placeholder={w.searchHint}
      />
      <button type="submit" aria-label={w.startSearch}>
        <Icon name="search" />
      </button>
      <HiddenFields parameters={queryParameters({ ...query, search: '' })} />
    </form>
  );
}

function EditorLink<Row>(
  props: ListProps<Row> & { filter: Filter<Row>; children: ComponentChildren },
): VNode {
  const { id } = props.filter;
  return (
    <a
      id={`edit-${id}`}
      href={addressWith(props, {}, ['filtre', id])}
      data-turbo-frame={editorFrame}
      rel="nofollow"
    >
      {props.children}
    </a>
  );
}

function Chip<Row>(props: ListProps<Row> & { condition: Condition<Row>; rank: number }): VNode {
  const { visit, query, condition, rank } = props;
  const w = inLang(chipWords, visit.lang);
  const { filter } = condition;
  const conditions = query.conditions.filter((one) => one !== condition);
  const text = chipText(condition, visit.lang);
  const joint = query.any ? w.or : w.and;
  return (
    <>
      {rank > 0 && (
        <a
          id={`list-joint-${rank}`}
          class="tool"
          href={addressWith(props, { any: !query.any })}
          title={query.any ? w.toAll : w.toAny}
          rel="nofollow"
        >
          {joint}
          <span class="visually-hidden"> ({query.any ? w.toAll : w.toAny})</span>
        </a>
      )}
      <span
        id={`chip-${filter.id}`}
        class="chip"
        title={`${w.label(filter.label)} ${text}`}
        data-state={isUnreadable(condition) ? 'error' : undefined}
      >
        <EditorLink {...props} filter={filter}>
          <span>{w.label(filter.label)}</span> <b>{text}</b>
        </EditorLink>
        <a
          class="no-print"
          href={addressWith(props, {
            conditions,
            any: query.any && conditions.length + query.unapplied.length > 1,
          })}
          aria-label={w.remove(filter.label)}
          rel="nofollow"
        >
          <Icon name="close" />
        </a>
      </span>
    </>
  );
}

function Options({
  lang,
  count,
  children,
}: {
  lang: Lang;
  count: number;
  children: ComponentChildren;
}): VNode {
  return (
    <>
      <OptionSearch label={listWords.findColumn[lang]} count={count} />
      <div class="menu-options">{children}</div>
    </>
  );
}

function AddFilter<Row>({ visit, list, query, filters }: ListProps<Row> & { filters: Filter<Row>[] }): VNode {
  const usualFirst = filters.toSorted((a, b) => rankOf(a) - rankOf(b));
  return (
    <Menu id="list-add" icon="plus" label={listWords.addFilter[visit.lang]}>
      <form method="get" action={visit.href(list.path)} data-turbo-frame={editorFrame}>
        <Options lang={visit.lang} count={filters.length}>
          {usualFirst.map(({ id, label }) => (
            <button key={id} type="submit" name="filtre" value={id}>
              {label}
            </button>
          ))}
        </Options>
        <HiddenFields parameters={queryParameters(query)} />
      </form>
    </Menu>
  );
}

function rankOf<Row>({ filter, type }: Filter<Row>): number {
  return filter && type === 'choice' ? 0 : 1;
}

function GroupMenu<Row>(props: ListProps<Row> & { filters: Filter<Row>[] }): VNode {
  const { visit, list, query, filters } = props;
  const w = inLang(listWords, visit.lang);
  const { group } = query;
  const choicesFirst = filters.toSorted((a, b) => Number(b.type === 'choice') - Number(a.type === 'choice'));
  return (
    <Menu
      id="list-group"
      icon="group"
      label={group ? w.groupedBy(group.label) : w.group}
      isActive={group !== null}
    >
      <form method="get" action={visit.href(list.path)} data-list-form="closes">
        <Options lang={visit.lang} count={filters.length}>
          {group && <button type="submit">{w.noGroup}</button>}
          {choicesFirst.map(({ id, label, type }) => (
            <button
              key={id}
              type="submit"
              name="groupe"
              value={id}
              aria-current={id === group?.id ? 'true' : undefined}
            >
              {type === 'date' ? w.byYear(label) : label}
            </button>
          ))}
        </Options>
        <HiddenFields parameters={queryParameters({ ...query, group: null })} />
      </form>
    </Menu>
  );
}

/** The exports follow the choice of columns too. */
function ColumnsMenu<Row>({ visit, list, query }: ListProps<Row>): VNode {
  const w = inLang(listWords, visit.lang);
  const [first, ...others] = offeredColumns(list);
  return (
    <Menu id="list-columns" icon="columns" label={w.columns} isActive={query.columns !== null}>
      <form method="get" action={visit.href(list.path)} data-list-form="">
        <Options lang={visit.lang} count={others.length}>
          {others.map((one) => (
            <label key={one.id}>
              <input type="checkbox" name="colonne" value={one.id} checked={isShown(one, query)} />
              {one.head}
            </label>
          ))}
        </Options>
        <button class="button list-apply" data-kind="secondary" type="submit">
          {w.showColumns}
        </button>
        <HiddenFields parameters={queryParameters({ ...query, columns: first ? [first.id] : null })} />
      </form>
    </Menu>
  );
}
