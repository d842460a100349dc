import type { VNode } from 'preact';
import { inLang, type Lang } from '../base/i18n.ts';
import type { Visit } from '../http/visit.ts';
import type { List } from './list.ts';
import { boundFaults, listWords } from './messages.ts';
import {
  type Bound,
  columnParameters,
  isShown,
  isUnreadable,
  type ListQuery,
  offeredColumns,
  queryParameters,
  sortParameters,
} from './query.ts';

interface Props<Row> {
  readonly visit: Visit;
  readonly list: List<Row>;
  readonly query: ListQuery<Row>;
}

/** The search box and the filters. Sending it returns to the first page, in the same order. */
export function FilterForm<Row>({ visit, list, query }: Props<Row>): VNode {
  const w = inLang(listWords, visit.lang);
  const choices = query.choices.filter((one) => one.filter.choices.length > 0);
  const folded = choices.filter((one) => one.filter.folded);
  const choiceField = ({ filter, value }: (typeof choices)[number]): VNode => (
    <div key={filter.id} class="field">
      <label for={`list-${filter.id}`}>{filter.label}</label>
      <select id={`list-${filter.id}`} name={filter.id}>
        <option value="">{w.any}</option>
        {filter.choices.map((one) => (
          <option key={one.value} value={one.value} selected={one.value === value}>
            {one.label}
          </option>
        ))}
      </select>
    </div>
  );
  return (
    <form
      class="list-filters no-print"
      method="get"
      action={visit.href(list.path)}
      aria-label={w.filters(list.title)}
    >
      <HiddenFields parameters={[...query.kept, ...sortParameters(query.sort), ...columnParameters(query)]} />
      <div class="list-fields">
        <div class="field" data-search="">
          <label for="list-q">{w.search}</label>
          <input id="list-q" name="q" type="search" maxlength={100} value={query.search} />
        </div>
        {choices.filter((one) => !one.filter.folded).map(choiceField)}
        <button class="button" data-kind="secondary" type="submit">
          {w.filter}
        </button>
      </div>
      {query.bounds.length + folded.length > 0 && (
        <details
          open={query.bounds.some((one) => one.typed !== '') || folded.some((one) => one.value !== '')}
        >
          <summary>{w.moreFilters}</summary>
          <div class="list-fields">
            {folded.map(choiceField)}
            {query.bounds.map((bound) => (
              <BoundField key={bound.parameter} lang={visit.lang} bound={bound} />
            ))}
          </div>
        </details>
      )}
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

function BoundField<Row>({ lang, bound }: { lang: Lang; bound: Bound<Row> }): VNode {
  const w = inLang(listWords, lang);
  const { column, parameter, side, typed } = bound;
  const id = `list-${parameter}`;
  const labels = column.type === 'date' ? { min: w.from, max: w.to } : w;
  const isWrong = isUnreadable(bound);
  // A date picker would drop a date written another way.
  const hasPicker = column.type === 'date' && (typed === '' || typed === bound.value);
  const control = {
    id,
    name: parameter,
    value: typed,
    'aria-invalid': isWrong || undefined,
    'aria-describedby': isWrong ? `${id}-error` : undefined,
  };
  return (
    <div class="field" data-state={isWrong ? 'error' : undefined}>
      <label for={id}>{labels[side](column.head)}</label>
      {isWrong && (
        <p class="field-error" id={`${id}-error`} role="alert">
          {boundFaults[column.type][lang]}
        </p>
      )}
      {hasPicker ? (
        <input {...control} type="date" />
      ) : (
        <input {...control} type="text" inputmode={column.type === 'date' ? 'text' : 'decimal'} />
      )}
    </div>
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
