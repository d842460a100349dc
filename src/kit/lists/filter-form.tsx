import type { VNode } from 'preact';
import { inLang } from '../base/i18n.ts';
import type { Visit } from '../http/visit.ts';
import { filtersOf } from './filters.ts';
import type { List } from './list.ts';
import { listWords } from './messages.ts';
import { isShown, type ListQuery, offeredColumns, queryParameters } from './query.ts';

interface Props<Row> {
  readonly visit: Visit;
  readonly list: List<Row>;
  readonly query: ListQuery<Row>;
}

/** The search box and the filters. Sending it returns to the first page, in the same order. */
export function FilterForm<Row>({ visit, list, query }: Props<Row>): VNode {
  const w = inLang(listWords, visit.lang);
  return (
    <form
      class="list-filters no-print"
      method="get"
      action={visit.href(list.path)}
      aria-label={w.filters(list.title)}
    >
      <HiddenFields parameters={queryParameters({ ...query, search: '', conditions: [] })} />
      <div class="list-fields">
        <div class="field" data-search="">
          <label for="list-q">{w.search}</label>
          <input id="list-q" name="q" type="search" maxlength={100} value={query.search} />
        </div>
        {filtersOf(list).map(
          (filter) =>
            filter.type === 'choice' &&
            filter.filter && (
              <div key={filter.id} class="field">
                <label for={`list-${filter.id}`}>{filter.label}</label>
                <select id={`list-${filter.id}`} name={filter.id}>
                  <option value="">{w.any}</option>
                  {filter.choices.map((one) => (
                    <option
                      key={one.value}
                      value={one.value}
                      selected={visit.url.searchParams.get(filter.id) === one.value}
                    >
                      {one.label}
                    </option>
                  ))}
                </select>
              </div>
            ),
        )}
        <button class="button" data-kind="secondary" type="submit">
          {w.filter}
        </button>
      </div>
    </form>
  );
}

/** The choice of columns, which the exports follow too. */
export function ColumnsForm<Row>({ visit, list, query }: Props<Row>): VNode {
  const w = inLang(listWords, visit.lang);
  const [first, ...others] = offeredColumns(list);
  const kept = queryParameters({ ...query, columns: first ? [first.id] : null });
  return (
    <details class="list-columns no-print">
      <summary>{w.columns}</summary>
      <form method="get" action={visit.href(list.path)}>
        <HiddenFields parameters={kept} />
        <div>
          {others.map((one) => (
            <label key={one.id}>
              <input type="checkbox" name="colonne" value={one.id} checked={isShown(one, query)} />
              {one.head}
            </label>
          ))}
        </div>
        <button class="button" data-kind="secondary" type="submit">
          {w.showColumns}
        </button>
      </form>
    </details>
  );
}

export function HiddenFields({ parameters }: { parameters: readonly [string, string][] }): VNode {
  return (
    <>
      {parameters.map(([name, value]) => (
        <input key={`${name}=${value}`} type="hidden" name={name} value={value} />
      ))}
    </>
  );
}
