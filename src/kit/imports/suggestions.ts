// The values of a field that has a `Suggester`: what each becomes, and the few that the page asks about.
import type { Form } from '../http/form.ts';
import { valueField } from './answers.ts';
import {
  type Choices,
  type ColumnChoice,
  fieldOf,
  type ImportTarget,
  type Suggestion,
  type TargetField,
} from './target.ts';
import { chosenValue, type UnknownValue, valuesMax } from './values.ts';

/** The form field that lists the values whose menus the person wants to see. */
export const changeField = 'changeValue';

const askedMax = 3;
/** With more values than this, the fields that the file creates have theirs summed up too. */
const createdMax = 10;

interface Answers {
  readonly form: Form | undefined;
  /** Those stored with this file. */
  readonly made: Choices | null | undefined;
  readonly earlier: readonly Choices[];
}

interface Settled extends UnknownValue {
  readonly suggestion: Suggestion;
  readonly option: string;
}

function storedOptions(
  choices: readonly Choices[],
  field: string,
  spellings: readonly UnknownValue[],
): string[] {
  return choices
    .flatMap(({ columns }) => columns.filter((column) => column.field === field))
    .flatMap((column) => spellings.flatMap(({ text }) => chosenValue(column, text) ?? []));
}

/** `values` are those of all the field's columns, most frequent first. */
function settle(
  { name, vocabulary }: TargetField,
  values: readonly UnknownValue[],
  { form, made, earlier }: Answers,
): Settled[] {
  const suggester = vocabulary?.suggester;
  if (!suggester) return [];
  const offered = new Set<string | undefined>(['', ...vocabulary.options.map((one) => one.value)]);
  const wanted = new Set(form?.all(changeField));
  const sent = (value: UnknownValue): string | undefined => form?.values[valueField(value)];
  const suggested = suggester.suggest(values).flatMap((suggestion, rank) => {
    const value = values[rank];
    return value ? [{ ...value, suggestion, rank }] : [];
  });
  let doubts = 0;
  return [...Map.groupBy(suggested, (one) => one.suggestion.group).values()].flatMap((spellings) => {
    const remembered = storedOptions(earlier, name, spellings)
      .map(suggester.reuse)
      .filter((option) => offered.has(option));
    const answers = [
      ...spellings.map(sent),
      ...storedOptions(made ? [made] : [], name, spellings),
      ...remembered,
    ];
    return spellings.map(({ rank, ...value }, at): Settled => {
      const { suggestion } = value;
      const option = [sent(value), ...answers].find((one) => offered.has(one) || one === suggestion.option);
      const isDoubt = at === 0 && suggestion.isDoubtful && remembered.length === 0 && rank < valuesMax;
      if (isDoubt) doubts += 1;
      const isAsked =
        (isDoubt && doubts <= askedMax) || sent(value) !== undefined || wanted.has(valueField(value));
      return { ...value, option: option ?? suggestion.option, isAsked };
    });
  });
}

function withSettled(column: ColumnChoice, settled: readonly Settled[]): ColumnChoice {
  const values = settled
    .filter((value) => value.column === column.index)
    .map(({ key, text, option, suggestion }) => [
      key,
      { text: option === suggestion.option ? suggestion.text : text, option },
    ]);
  return { ...column, values: Object.fromEntries(values) };
}

function summedUp(
  value: UnknownValue,
  field: TargetField | undefined,
  heading: string,
  form: Form | undefined,
): UnknownValue {
  const option = field?.creates ? field.vocabulary?.propose?.(value.text) : undefined;
  if (option === undefined) return value;
  const name = valueField(value);
  return {
    ...value,
    suggestion: {
      option,
      label: { fr: heading, en: heading },
      group: name,
      isDoubtful: false,
      text: value.text,
    },
    isAsked: form !== undefined && (form.values[name] !== undefined || form.all(changeField).includes(name)),
  };
}

/** Gives these values their options. Those of other fields get theirs from `withValues`. */
export function withSuggestions(
  target: ImportTarget,
  choices: Choices,
  unknown: readonly UnknownValue[],
  answers: Answers,
): { readonly choices: Choices; readonly unknown: readonly UnknownValue[] } {
  const fieldAt = (index: number): TargetField | undefined =>
    fieldOf(target, choices.columns[index] ?? { field: null });
  const suggests = (index: number): boolean => fieldAt(index)?.vocabulary?.suggester !== undefined;
  const byField = Map.groupBy(
    unknown.toSorted((a, b) => b.count - a.count),
    (value) => fieldAt(value.column),
  );
  const settled = [...byField].flatMap(([field, values]) => (field ? settle(field, values, answers) : []));
  const isLong = unknown.filter((value) => fieldAt(value.column)?.creates).length > createdMax;
  const others = unknown
    .filter((value) => !suggests(value.column))
    .map((value) =>
      isLong
        ? summedUp(value, fieldAt(value.column), choices.columns[value.column]?.heading ?? '', answers.form)
        : value,
    );
  const columns = choices.columns.map((column) =>
    suggests(column.index) ? withSettled(column, settled) : column,
  );
  return {
    choices: { ...choices, columns },
    unknown: [...others, ...settled],
  };
}
