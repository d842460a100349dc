// The fields with which an import's questions are answered: about the file, its unknown values and its units.
import type { VNode } from 'preact';
import { inLang, type Lang } from '../base/i18n.ts';
import { BoxList } from '../forms/boxes.tsx';
import { type Choice, SelectField, TextField } from '../forms/fields.tsx';
import type { FormState } from '../http/form.ts';
import { columnName, valueField } from './answers.ts';
import { choiceWords } from './messages.ts';
import { type AskedQuestion, unanswered, type ValueOption } from './questions.ts';
import type { Review } from './review.ts';
import { type ColumnChoice, fieldOf } from './target.ts';
import { unitPowers } from './units.ts';
import { chosenValue, type UnknownValue } from './values.ts';

interface Props {
  readonly lang: Lang;
  readonly state: FormState;
}

function choicesOf(options: readonly ValueOption[], lang: Lang): Choice[] {
  return options.map(({ value, label, group }) => ({ value, label: label[lang], group: group?.[lang] }));
}

const radiosMax = 5;

export function QuestionField({
  lang,
  state,
  question,
}: Props & { readonly question: AskedQuestion }): VNode {
  const w = inLang(choiceWords, lang);
  const { name, answer, examples, count } = question;
  const shown =
    examples.length > 0 && w.examples(examples.join(lang === 'fr' ? ' ; ' : '; '), count - examples.length);
  const hint = [shown, question.hint?.[lang]].filter(Boolean).join(' ') || undefined;
  const choices = choicesOf(question.options, lang);
  const common = {
    name,
    label: question.label[lang],
    hint,
    state: { ...state, values: { [name]: answer ?? unanswered } },
  };
  const typed = { ...state, values: { [name]: answer ?? '' } };
  if (question.isText) return <TextField {...common} state={typed} sentences={{}} />;
  if (question.isDay) {
    return <TextField {...common} state={typed} sentences={{}} type="date" width="short" />;
  }
  if (choices.length <= radiosMax)
    return <BoxList {...common} id={`f-${name}`} type="radio" choices={choices} />;
  const blank = answer === undefined ? [{ value: unanswered, label: w.choose }] : [];
  return <SelectField {...common} sentences={{}} choices={[...blank, ...choices]} />;
}

interface ValuesProps extends Props {
  readonly review: Review;
  readonly values: readonly UnknownValue[];
}

/** What each of these unknown values stands for, by column. */
export function ValueFields({ lang, state, review: { target, choices }, values }: ValuesProps): VNode {
  const w = inLang(choiceWords, lang);
  const group = (column: ColumnChoice): VNode | null => {
    const own = values.filter((one) => one.column === column.index);
    const vocabulary = fieldOf(target, column)?.vocabulary;
    if (own.length === 0 || !vocabulary) return null;
    const options = [
      { value: '', label: vocabulary.leaveOut?.[lang] ?? (vocabulary.read ? w.leaveRowsOut : w.leaveOut) },
      ...choicesOf(vocabulary.options, lang),
    ];
    return (
      <fieldset key={column.index} class="question-group import-values">
        <legend>{w.unknownValues(columnName(column))}</legend>
        <p class="field-hint">{w.unknownValuesHint}</p>
        {own.map((value) => {
          const chosen = chosenValue(column, value.text);
          const { suggestion } = value;
          const offered =
            suggestion && !options.some((one) => one.value === suggestion.option)
              ? [{ value: suggestion.option, label: suggestion.label[lang] }, ...options]
              : options;
          return (
            <SelectField
              key={value.key}
              state={state}
              sentences={{}}
              name={valueField(value)}
              label={value.text === '' ? w.blankValue(value.count) : w.value(value.text, value.count)}
              value={chosen ?? unanswered}
              choices={chosen === undefined ? [{ value: unanswered, label: w.choose }, ...offered] : offered}
            />
          );
        })}
      </fieldset>
    );
  };
  return <>{choices.columns.map(group)}</>;
}

const usualCurrencies = 'EUR USD GBP CHF CAD AUD SEK NOK DKK PLN JPY CNY INR ILS XPF'.split(' ');

/** The multiple and the currency of these columns. */
export function UnitFields({
  lang,
  state,
  columns,
}: Props & { readonly columns: readonly ColumnChoice[] }): VNode | null {
  if (columns.length === 0) return null;
  const w = inLang(choiceWords, lang);
  const names = new Intl.DisplayNames(lang, { type: 'currency' });
  const blank = (value: unknown): Choice[] => (value === null ? [{ value: '', label: w.choose }] : []);
  const powers = unitPowers.map((power) => ({ value: String(power), label: w.unitNames[power] }));
  const currencies = (own: string | null): Choice[] =>
    [...new Set([...usualCurrencies, own ?? 'EUR'])].map((code) => ({
      value: code,
      label: `${code} (${names.of(code)})`,
    }));
  return (
    <div class="import-values">
      <p class="field-hint">{w.unitHint}</p>
      {columns.flatMap((column) => [
        <SelectField
          key={`u${column.index}`}
          state={state}
          sentences={{}}
          name={`u${column.index}`}
          label={w.unit(columnName(column))}
          value={String(column.power ?? '')}
          choices={[...blank(column.power), ...powers]}
        />,
        column.currency !== undefined && (
          <SelectField
            key={`m${column.index}`}
            state={state}
            sentences={{}}
            name={`m${column.index}`}
            label={w.currency(columnName(column))}
            value={column.currency ?? ''}
            choices={[...blank(column.currency), ...currencies(column.currency)]}
          />
        ),
      ])}
    </div>
  );
}
