// The form of one chip. It is an address, `?filtre=<column>`, so that no page prints every choice of every column.

import type { VNode } from 'preact';
import { inLang, type Lang } from '../base/i18n.ts';
import { Icon } from '../ui/icons/icon.tsx';
import { TurboFrame } from '../ui/turbo-frame.tsx';
import { ChoiceTag } from './cells.tsx';
import {
  ambiguityOf,
  type Condition,
  type Filter,
  filtersOf,
  isUnreadable,
  noCondition,
  type RangeType,
} from './filters.ts';
import { HiddenFields } from './hidden-fields.tsx';
import { boundFaults, chipWords, listWords } from './messages.ts';
import { editorFrame } from './names.ts';
import { addressWith, type ListProps } from './props.ts';
import { queryParameters } from './query.ts';
import { colourOf } from './values.ts';

interface FieldProps<Row> {
  readonly lang: Lang;
  readonly condition: Condition<Row>;
}

/** Opens on the filter that the address names, or else on one that could not be read. */
export function FilterEditor<Row>(props: ListProps<Row>): VNode {
  const { visit, list, query } = props;
  const { lang } = visit;
  const asked = visit.url.searchParams.get('filtre');
  const filters = [...query.conditions.map((one) => one.filter), ...filtersOf(list)];
  const filter = filters.find((one) => one.id === asked) ?? query.conditions.find(isUnreadable)?.filter;
  if (!filter) return <TurboFrame id={editorFrame} />;
  const w = inLang(chipWords, lang);
  const condition = query.conditions.find((one) => one.filter.id === filter.id) ?? noCondition(filter);
  const conditions = query.conditions.filter((one) => one !== condition);
  const unapplied = query.unapplied.filter((one) => one.id !== filter.id);
  return (
    <TurboFrame id={editorFrame}>
      <form
        id={`editor-${filter.id}`}
        class="menu-box list-editor no-print"
        method="get"
        action={visit.href(list.path)}
        aria-labelledby="list-editor-title"
        data-list-form=""
        data-filter={filter.id}
      >
        <div class="list-editor-head">
          <p id="list-editor-title">{filter.label}</p>
          <a
            class="tool"
            href={addressWith(props, {})}
            aria-label={listWords.close[lang]}
            data-closes=""
            rel="nofollow"
          >
            <Icon name="close" />
          </a>
        </div>
        {filter.type === 'choice' ? (
          <ChoiceFields lang={lang} condition={condition} filter={filter} />
        ) : (
          <>
            {filter.type === 'text' ? (
              <label class="list-editor-field">
                {w.containsLabel}
                <input
                  type="text"
                  name={`${filter.id}-contient`}
                  maxlength={100}
                  value={condition.contains}
                  autocomplete="off"
                />
              </label>
            ) : (
              <RangeFields lang={lang} condition={condition} type={filter.type} />
            )}
            <EmptyField lang={lang} condition={condition} />
          </>
        )}
        <button class="button list-apply" data-kind="secondary" type="submit">
          {w.apply}
        </button>
        <HiddenFields parameters={queryParameters({ ...query, conditions, unapplied })} />
      </form>
    </TurboFrame>
  );
}

/** Fewer options are read at a glance. */
const searchedFrom = 10;

/** Narrows the options below it. It needs the script, and is hidden without it. */
export function OptionSearch({ label, count }: { label: string; count: number }): VNode | null {
  if (count < searchedFrom) return null;
  return (
    <input class="menu-search" type="search" aria-label={label} placeholder={label} autocomplete="off" />
  );
}

function ChoiceFields<Row>(
  props: FieldProps<Row> & { filter: Extract<Filter<Row>, { type: 'choice' }> },
): VNode {
  const { lang, filter } = props;
  const { oneOf, noneOf, empty } = props.condition;
  const w = inLang(chipWords, lang);
  const excludes = oneOf.length === 0 && (noneOf.length > 0 || empty === false);
  const ticked = new Set(excludes ? noneOf : oneOf);
  const options = filter.choices.map((choice, rank) => ({ ...choice, colour: colourOf(filter, rank) }));
  // In a long list, what is ticked would be out of sight.
  if (options.length >= searchedFrom)
    options.sort((a, b) => Number(ticked.has(b.value)) - Number(ticked.has(a.value)));
  return (
    <>
      <Switch
        legend={w.keep}
        name={`${filter.id}-operateur`}
        options={{ '': w.isOneOf, sauf: w.isNoneOf }}
        value={excludes ? 'sauf' : ''}
      />
      <OptionSearch label={w.findValue} count={options.length} />
      <div class="menu-options">
        {options.map(({ value, label, colour }) => (
          <label key={value}>
            <input type="checkbox" name={filter.id} value={value} checked={ticked.has(value)} />
            <ChoiceTag label={label} colour={colour} />
          </label>
        ))}
        <label>
          <input type="checkbox" name={`${filter.id}-vide`} value="oui" checked={empty === !excludes} />
          <i>{listWords.unknownGroup[lang]}</i>
        </label>
      </div>
      {!excludes && <HiddenFields parameters={noneOf.map((value) => [`${filter.id}-sauf`, value])} />}
    </>
  );
}

function RangeFields<Row>({ lang, condition, type }: FieldProps<Row> & { type: RangeType }): VNode {
  const w = inLang(chipWords, lang);
  const labels =
    type === 'date' ? { min: w.fromLabel, max: w.toLabel } : { min: w.minLabel, max: w.maxLabel };
  return (
    <>
      <div class="list-editor-range">
        {(['min', 'max'] as const).map((side) => {
          const isWrong = condition[side]?.value === null;
          return (
            <label key={side} class="list-editor-field">
              {labels[side]}
              <input
                id={`list-${side}`}
                type="text"
                name={`${condition.filter.id}-${side}`}
                value={condition[side]?.typed ?? ''}
                maxlength={100}
                autocomplete="off"
                inputmode={type === 'date' ? 'text' : 'decimal'}
                placeholder={type === 'date' ? w.dateHint : undefined}
                aria-invalid={isWrong || undefined}
                aria-describedby={isWrong ? 'list-range-error' : undefined}
                data-when="done"
              />
            </label>
          );
        })}
      </div>
      {isUnreadable(condition) && (
        <p id="list-range-error" class="field-error" role="alert">
          {(ambiguityOf(condition) ?? boundFaults[type])[lang]}
        </p>
      )}
    </>
  );
}

function EmptyField<Row>({ lang, condition: { filter, empty } }: FieldProps<Row>): VNode {
  const w = inLang(chipWords, lang);
  const options = { '': w.anyCell, oui: w.isEmpty, non: w.isNotEmpty };
  return (
    <Switch
      legend={w.keep}
      name={`${filter.id}-vide`}
      options={options}
      value={empty === null ? '' : empty ? 'oui' : 'non'}
    />
  );
}

interface SwitchProps {
  readonly legend: string;
  readonly name: string;
  readonly options: Readonly<Record<string, string>>;
  readonly value: string;
}

function Switch({ legend, name, options, value }: SwitchProps): VNode {
  return (
    <fieldset class="list-switch">
      <legend class="visually-hidden">{legend}</legend>
      {Object.entries(options).map(([option, label]) => (
        <label key={option}>
          <input type="radio" name={name} value={option} checked={option === value} />
          {label}
        </label>
      ))}
    </fieldset>
  );
}
