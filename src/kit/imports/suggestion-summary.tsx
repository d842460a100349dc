import type { VNode } from 'preact';
import { inLang, type Lang } from '../base/i18n.ts';
import { valueField } from './answers.ts';
import { choiceWords } from './messages.ts';
import type { Review } from './review.ts';
import { changeField } from './suggestions.ts';
import { fieldOf } from './target.ts';
import { chosenValue, type UnknownValue } from './values.ts';

interface Props {
  readonly lang: Lang;
  readonly review: Review;
}

function outcomeOf({ lang, review: { target, choices } }: Props, value: UnknownValue): string {
  const column = choices.columns[value.column] ?? { field: null, values: {} };
  const option = chosenValue(column, value.text);
  const chosen =
    option === value.suggestion?.option
      ? value.suggestion
      : fieldOf(target, column)?.vocabulary?.options.find((one) => one.value === option);
  return (chosen?.label ?? choiceWords.leaveOut)[lang];
}

/** The values that have no menu, each with the rows of all its spellings. */
function unaskedValues({ unknown }: Review): UnknownValue[] {
  const groups = Map.groupBy(
    unknown.filter((one) => one.suggestion),
    (one) => one.suggestion?.group,
  );
  return [...groups.values()].flatMap((spellings) => {
    const [first] = spellings;
    if (!first || spellings.some((one) => one.isAsked)) return [];
    return [{ ...first, count: spellings.reduce((sum, one) => sum + one.count, 0) }];
  });
}

/** What becomes of the values that are not asked about. Ticking one brings its menu. */
export function SuggestionSummary({ lang, review }: Props): VNode {
  const byField = Map.groupBy(unaskedValues(review), (value) => {
    const field = fieldOf(review.target, review.choices.columns[value.column] ?? { field: null });
    return (field && !field.creates ? field.label : choiceWords.createdColumns)[lang];
  });
  return (
    <>
      {[...byField].map(([title, values]) => (
        <FieldSummary key={title} {...{ lang, review, title, values }} />
      ))}
    </>
  );
}

function FieldSummary({
  title,
  values,
  ...props
}: Props & { readonly title: string; readonly values: readonly UnknownValue[] }): VNode {
  const w = inLang(choiceWords, props.lang);
  return (
    <details>
      <summary>{w.suggested(title, values.length)}</summary>
      <div class="stack">
        <p class="field-hint">{w.suggestedHint}</p>
        {[...Map.groupBy(values, (value) => outcomeOf(props, value))].map(([outcome, some]) => (
          <fieldset key={outcome} class="question-group import-values">
            <legend>{outcome}</legend>
            {some.map((value) => {
              const name = valueField(value);
              return (
                <div key={name} class="choice">
                  <input type="checkbox" id={`f-${name}`} name={changeField} value={name} />
                  <label for={`f-${name}`}>{w.value(value.text, value.count)}</label>
                </div>
              );
            })}
          </fieldset>
        ))}
      </div>
    </details>
  );
}
