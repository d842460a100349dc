import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '../base/i18n.ts';
import { dependsOnOrder } from '../dates/parse-date.ts';
import { type Choice, ErrorSummary, SelectField, type Sentences, TextField } from '../forms/fields.tsx';
import { formWords } from '../forms/messages.ts';
import { type FormState, untouched } from '../http/form.ts';
import type { Visit } from '../http/visit.ts';
import type { SheetHead } from '../tables/read-sheets.ts';
import { columnLetters } from '../tables/sheet.ts';
import { DataTable } from '../ui/data-table.tsx';
import { type ChoiceFault, columnName, valueField } from './answers.ts';
import { choiceWords } from './messages.ts';
import { sampleRows, samplesOf } from './propose.ts';
import { type Choices, type ColumnChoice, fieldOf, type ImportTarget } from './target.ts';
import { unitPowers } from './units.ts';
import { chosenValue, type UnknownValue } from './values.ts';

/** A file, and how it is to be read. */
export interface ChoiceView {
  readonly target: ImportTarget;
  readonly sheet: SheetHead;
  readonly choices: Choices;
  readonly unknown: readonly UnknownValue[];
}

interface Props {
  readonly visit: Visit;
  /** The address of the page, for both forms. */
  readonly path: string;
  readonly view: ChoiceView;
}

/** What a field needs to show its fault. */
export interface FieldState {
  readonly state: FormState;
  readonly sentences: Sentences;
}

type PartProps = Omit<Props, 'path'> & { readonly field: FieldState };

/** The content, the sheet and the header. A form of its own, since the columns depend on it. */
export function ReadingForm(
  props: Props & {
    readonly targets: readonly ImportTarget[];
    readonly sheets: readonly SheetHead[];
    readonly hidden?: Readonly<Record<string, string>>;
  },
): VNode {
  const { visit, view, targets, sheets } = props;
  const w = inLang(choiceWords, visit.lang);
  const field = { state: untouched, sentences: {} };
  const rows = view.sheet.head.map(({ line, cells }) => ({
    value: String(line),
    label: w.headerChoice(String(line), cells.filter(Boolean).join(', ').slice(0, 80)),
  }));
  return (
    <form class="form" method="get" action={visit.href(props.path)}>
      {Object.entries(props.hidden ?? {}).map(([name, value]) => (
        <input key={name} type="hidden" name={name} value={value} />
      ))}
      {targets.length > 1 && (
        <SelectField
          {...field}
          name="contenu"
          label={w.target}
          value={view.target.name}
          choices={targets.map(({ name, label }) => ({ value: name, label: label[visit.lang] }))}
        />
      )}
      {sheets.length > 1 && (
        <>
          <input type="hidden" name="depuis" value={view.sheet.name} />
          <SelectField
            {...field}
            name="feuille"
            label={w.sheet}
            value={view.sheet.name}
            choices={sheets.map(({ name, hidden }) => ({
              value: name,
              label: hidden ? w.hiddenSheet(name) : name,
            }))}
          />
        </>
      )}
      <SelectField
        {...field}
        name="entete"
        label={w.headerLine}
        hint={w.headerLineHint}
        value={String(view.choices.headerLine)}
        choices={rows}
      />
      <div class="form-actions">
        <button class="button" data-kind="secondary" type="submit">
          {w.readSo}
        </button>
      </div>
    </form>
  );
}

interface FormProps extends Props {
  readonly faults: readonly ChoiceFault[];
  /** What was sent, when the form comes back. */
  readonly typed?: FormState['values'];
  /** The target's own questions. */
  questions(field: FieldState): ComponentChildren;
}

/** What each column holds, its unit, what its unknown values stand for, and which rows to keep. */
export function ChoicesForm({ visit, path, view, faults, typed = {}, questions }: FormProps): VNode {
  const { lang } = visit;
  const coded = faults.map((fault) => ({ field: fault.field, code: fault.sentence[lang] }));
  const field = { state: { values: typed, faults: coded }, sentences: {} };
  const part = { visit, view, field };
  return (
    <form class="stack" method="post" action={visit.href(path)}>
      <ErrorSummary lang={lang} {...field} />
      <input type="hidden" name="contenu" value={view.target.name} />
      <input type="hidden" name="feuille" value={view.sheet.name} />
      <input type="hidden" name="entete" value={view.choices.headerLine} />
      <ColumnTable {...part} />
      <Units {...part} />
      {view.choices.columns.map((column) => (
        <Values key={column.index} {...part} column={column} />
      ))}
      {questions(field)}
      <RowFilter {...part} />
      <div class="form-actions">
        <button class="button" type="submit">
          {choiceWords.check[lang]}
        </button>
      </div>
    </form>
  );
}

function ColumnTable({ visit: { lang }, view }: PartProps): VNode {
  const w = inLang(choiceWords, lang);
  const rows = sampleRows(view.sheet, view.choices.headerLine);
  const heading = (column: ColumnChoice): VNode => (
    <>
      {columnLetters(column.index + 1)}{' '}
      <bdi>{column.heading || <span class="unknown">{w.noHeading}</span>}</bdi>
    </>
  );
  const samples = ({ index }: ColumnChoice): VNode[] | VNode => {
    const some = samplesOf(rows, index).slice(0, 3);
    if (some.length === 0) return <span class="unknown">{w.noSample}</span>;
    return some.map((sample, rank) => (
      <div key={`${rank} ${sample}`}>
        <bdi>{sample.slice(0, 60)}</bdi>
      </div>
    ));
  };
  const content = (column: ColumnChoice): VNode => {
    const label = w.holdsOf(columnName({ ...column, heading: column.heading || w.noHeading }));
    return (
      <>
        <label class="visually-hidden" for={`f-c${column.index}`}>
          {label}
        </label>
        <select name={`c${column.index}`} id={`f-c${column.index}`} aria-label={label}>
          <option value="">{w.ignored}</option>
          {view.target.fields.map(({ name, label }) => (
            <option key={name} value={name} selected={name === column.field}>
              {label[lang]}
            </option>
          ))}
        </select>
      </>
    );
  };
  return (
    <DataTable
      id="columns"
      caption={w.tableCaption}
      dense
      rows={view.choices.columns}
      columns={[
        { head: w.column, cell: heading },
        { head: w.samples, cell: samples },
        { head: w.holds, cell: content },
      ]}
    />
  );
}

const usualCurrencies = [
  'EUR',
  'USD',
  'GBP',
  'CHF',
  'CAD',
  'AUD',
  'SEK',
  'NOK',
  'DKK',
  'PLN',
  'JPY',
  'CNY',
  'INR',
  'ILS',
  'XPF',
];

function Units({ visit: { lang }, view: { sheet, choices }, field }: PartProps): VNode | null {
  const w = inLang(choiceWords, lang);
  const rows = sampleRows(sheet, choices.headerLine);
  const dates = choices.columns.filter(
    (one) => one.dateOrder || samplesOf(rows, one.index).some(dependsOnOrder),
  );
  const numbers = choices.columns.filter((one) => one.power !== undefined);
  if (dates.length + numbers.length === 0) return null;
  const names = new Intl.DisplayNames(lang, { type: 'currency' });
  const blank = (value: unknown): Choice[] => (value === null ? [{ value: '', label: w.choose }] : []);
  const powers = unitPowers.map((power) => ({ value: String(power), label: w.unitNames[power] }));
  const currencies = (own: string | null): Choice[] =>
    [...new Set([...usualCurrencies, own ?? 'EUR'])].map((code) => ({
      value: code,
      label: `${code} (${names.of(code)})`,
    }));
  const orders = [
    { value: '', label: w.orderFromColumn },
    { value: 'day-first', label: w.dayFirst },
    { value: 'month-first', label: w.monthFirst },
  ];
  return (
    <fieldset class="form question-group">
      <legend>{w.valuesLegend}</legend>
      {dates.map((column) => (
        <SelectField
          {...field}
          key={column.index}
          name={`d${column.index}`}
          label={w.dateOrder(columnName(column))}
          value={column.dateOrder ?? ''}
          choices={orders}
        />
      ))}
      {numbers.length > 0 && <p class="field-hint">{w.unitHint}</p>}
      {numbers.flatMap((column) => [
        <SelectField
          {...field}
          key={`u${column.index}`}
          name={`u${column.index}`}
          label={w.unit(columnName(column))}
          value={String(column.power ?? '')}
          choices={[...blank(column.power), ...powers]}
        />,
        column.currency !== undefined && (
          <SelectField
            {...field}
            key={`m${column.index}`}
            name={`m${column.index}`}
            label={w.currency(columnName(column))}
            value={column.currency ?? ''}
            choices={[...blank(column.currency), ...currencies(column.currency)]}
          />
        ),
      ])}
    </fieldset>
  );
}

function Values({
  visit: { lang },
  view,
  field,
  column,
}: PartProps & { readonly column: ColumnChoice }): VNode | null {
  const w = inLang(choiceWords, lang);
  const values = view.unknown.filter((one) => one.column === column.index);
  if (values.length === 0) return null;
  const options = (fieldOf(view.target, column)?.vocabulary?.options ?? []).map(
    ({ value, label, group }) => ({
      value,
      label: label[lang],
      group: group?.[lang],
    }),
  );
  return (
    <fieldset class="form question-group">
      <legend>{w.unknownValues(columnName(column))}</legend>
      <p class="field-hint">{w.unknownValuesHint}</p>
      {values.map((value) => (
        <SelectField
          {...field}
          key={value.key}
          name={valueField(value)}
          label={w.value(value.text, value.count)}
          value={chosenValue(column, value.text)}
          choices={[{ value: '', label: w.leaveOut }, ...options]}
        />
      ))}
    </fieldset>
  );
}

function RowFilter({ visit: { lang }, view: { choices }, field }: PartProps): VNode {
  const w = inLang(choiceWords, lang);
  const optional = formWords.optional[lang];
  const filtered = choices.columns.find((one) => one.keep);
  const columns = choices.columns.map(({ index, heading }) => ({
    value: String(index),
    label: heading || columnLetters(index + 1),
  }));
  return (
    <fieldset class="form question-group">
      <legend>{w.filter}</legend>
      <SelectField
        {...field}
        name="filterColumn"
        label={w.filterColumn}
        optional={optional}
        value={String(filtered?.index ?? '')}
        choices={[{ value: '', label: w.filterNone }, ...columns]}
      />
      <TextField
        {...field}
        name="filterValues"
        label={w.filterValues}
        hint={w.filterHint}
        optional={optional}
        value={filtered?.keep ?? ''}
      />
    </fieldset>
  );
}
