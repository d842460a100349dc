// Repeated rows and budgets, in a form.
import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Lang } from '../base/i18n.ts';
import { formatAmount } from '../base/money.ts';
import { formWords } from '../forms/messages.ts';
import type { Drawing } from '../forms/questions.tsx';
import { answerName, budgetLines, budgetTotal, rowKeys } from './answers.ts';
import { type BudgetItem, budgetSides, limits, type QuestionItem, type RowsItem } from './definition.ts';
import type { Evaluation } from './evaluate.ts';
import { type Filling, redrawField } from './filling.ts';
import { lineQuestions, questionOf } from './filling-fields.ts';
import { fillingWords } from './messages.ts';

export interface ItemProps<Shown> extends Drawing {
  readonly item: Shown;
  readonly lang: Lang;
  readonly evaluation: Evaluation;
  readonly filling: Filling;
}

interface ButtonProps {
  readonly filling: Filling;
  readonly value: string;
  /** The key of the item at which the page opens again. */
  readonly at: string;
  readonly label: string;
  readonly about: string;
  readonly kind?: 'quiet';
}

export function RedrawButton({ filling, value, at, label, about, kind }: ButtonProps): VNode {
  return (
    <button
      type="submit"
      class="button"
      data-kind={kind ?? 'secondary'}
      name={redrawField}
      value={value}
      formaction={`${filling.address}#item-${at}`}
      formnovalidate
      data-turbo="false"
    >
      {label}
      <span class="visually-hidden">, {about}</span>
    </button>
  );
}

type FrameProps = ItemProps<QuestionItem | RowsItem | BudgetItem> & { readonly children: ComponentChildren };

/** The wording, hint and faults of an item that is not one field. */
export function ItemFrame({ item, lang, state, children }: FrameProps): VNode {
  const name = answerName(item.key);
  const faults = state.faults.filter((one) => one.field === name);
  return (
    <fieldset
      class="field answer-block"
      id={`f-${name}`}
      data-state={faults.length > 0 ? 'error' : undefined}
    >
      <legend>
        {item.label[lang]} {!item.required && <span class="field-optional">{formWords.optional[lang]}</span>}
      </legend>
      <div>
        {item.hint && <p class="field-hint">{item.hint[lang]}</p>}
        {faults.map(({ code }) => (
          <p key={code} class="field-error">
            {code}
          </p>
        ))}
      </div>
      {children}
    </fieldset>
  );
}

export function Rows(props: ItemProps<RowsItem>): VNode {
  const { item, lang, state, ask } = props;
  const w = inLang(fillingWords, lang);
  const [keys, label] = [rowKeys(item, state.values), item.label[lang]];
  return (
    <ItemFrame {...props}>
      {keys.map((row, rank) => (
        <fieldset key={row} class="question-group answer-row" data-row>
          <legend>{w.row(rank + 1)}</legend>
          {item.columns.map((column) =>
            ask(questionOf(column, answerName(item.key, row, column.key), lang, true)),
          )}
          <p class="answer-row-end">
            <RedrawButton
              filling={props.filling}
              value={`remove ${item.key} ${row}`}
              at={item.key}
              label={w.removeRow}
              about={`${label}, ${w.row(rank + 1)}`}
              kind="quiet"
            />
          </p>
        </fieldset>
      ))}
      {keys.length < limits.rows && (
        <p>
          <RedrawButton
            filling={props.filling}
            value={`add ${item.key}`}
            at={item.key}
            label={w.addRow}
            about={label}
          />
        </p>
      )}
    </ItemFrame>
  );
}

export function Budget(props: ItemProps<BudgetItem>): VNode {
  const { item, lang, state, ask, evaluation } = props;
  const w = inLang(fillingWords, lang);
  const lines = budgetLines(item, evaluation.answers, lang);
  const gaps = evaluation.faults.filter(
    ({ field, code }) => field.split('.')[0] === answerName(item.key) && /^(COSTS|LINE)_/.test(code),
  );
  return (
    <ItemFrame {...props}>
      {budgetSides
        .filter((side) => item.open || item[side].length > 0)
        .map((side) => (
          <fieldset key={side} class="question-group budget-side">
            <legend>{w.inEurosOf(w[side])}</legend>
            {lineQuestions(item, side, state.values, lang).map(({ key, label, amount }) => (
              <div key={key} class="budget-line" data-row={label ? '' : undefined}>
                {label && ask(label)}
                {ask(amount)}
                {label && (
                  <RedrawButton
                    filling={props.filling}
                    value={`remove ${item.key} ${side} ${key}`}
                    at={item.key}
                    label={w.removeRow}
                    about={label.label}
                    kind="quiet"
                  />
                )}
              </div>
            ))}
            {item.open && (
              <p>
                <RedrawButton
                  filling={props.filling}
                  value={`add ${item.key} ${side}`}
                  at={item.key}
                  label={w.addLine(side)}
                  about={item.label[lang]}
                />
              </p>
            )}
            <p
              class="budget-total"
              id={`total-${item.key}-${side}`}
              data-refreshed
              aria-live="polite"
              aria-atomic
            >
              <span>{w.totalOf(side)}</span>{' '}
              <span class="num">{formatAmount(budgetTotal(lines, side) ?? 0n, lang)}</span>
            </p>
          </fieldset>
        ))}
      <div id={`gaps-${item.key}`} data-refreshed aria-live="polite">
        {gaps.map(({ sentence }) => (
          <p key={sentence} class="notice" data-kind="warning">
            {sentence}
          </p>
        ))}
      </div>
    </ItemFrame>
  );
}
