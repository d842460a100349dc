// The form of an import: what is doubtful first, then the preview, the columns above the file's first rows, and the rest folded.

import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Lang } from '../base/i18n.ts';
import { ErrorSummary, SelectField, type Sentences, TextField } from '../forms/fields.tsx';
import { IdempotencyKey } from '../forms/idempotency-key.tsx';
import { formWords } from '../forms/messages.ts';
import { type Form, type FormState, untouched } from '../http/form.ts';
import type { Visit } from '../http/visit.ts';
import type { SheetHead, SheetsSeen } from '../tables/read-sheets.ts';
import { characterOf, type Separator, separators } from '../tables/separator.ts';
import { columnLetters } from '../tables/sheet.ts';
import { type ChoiceFault, valueField } from './answers.ts';
import { MappingTable } from './mapping-table.tsx';
import { choiceWords, previewWords, separatorWords } from './messages.ts';
import { LeftOut } from './preview-rows.tsx';
import { QuestionField, UnitFields, ValueFields } from './question-fields.tsx';
import { type AskedQuestion, shownField } from './questions.ts';
import { isSuggested, openFaults, openValues, type Review } from './review.ts';
import { SuggestionSummary } from './suggestion-summary.tsx';
import { type ColumnChoice, noHeader } from './target.ts';
import type { UnknownValue } from './values.ts';

/** What a field needs to show its fault. */
export interface FieldState {
  readonly state: FormState;
  readonly sentences: Sentences;
}

export interface ChoicesFormProps {
  readonly review: Review;
  readonly seen: SheetsSeen;
  readonly form: { readonly path: string; readonly hidden?: Readonly<Record<string, string>> };
  readonly faults: readonly ChoiceFault[];
  /** The form, when it comes back. */
  readonly sent?: Form | undefined;
  /** Where the suggested columns come from. */
  readonly origin?: string | undefined;
  /** The target's own optional settings, which are folded, and the names of their text fields. */
  readonly settings?: (field: FieldState) => ComponentChildren;
  readonly textFields?: readonly string[];
  /** Fields above the questions, and the names of those that take a text. */
  readonly first?: (field: FieldState) => ComponentChildren;
  readonly firstFields?: readonly string[];
  /** The suggested answers to show at first. The others are then folded, and counted. */
  readonly isInView?: (question: AskedQuestion) => boolean;
  readonly preview?: ComponentChildren;
  /** The button that imports. Without it, the form asks for the preview. */
  readonly confirm?: { readonly label: string; readonly isEmpty: boolean; readonly note?: string } | null;
}

interface PartProps {
  readonly lang: Lang;
  readonly review: Review;
  readonly state: FormState;
}

export function ChoicesForm(props: ChoicesFormProps & { readonly visit: Visit }): VNode {
  const { visit, review, seen, sent, textFields = [], firstFields = [] } = props;
  const { sheets } = seen;
  const { lang } = visit;
  const w = inLang(choiceWords, lang);
  const typed = ['filterColumn', 'filterValues', ...textFields, ...firstFields].flatMap((name) =>
    sent?.values[name] === undefined ? [] : [[name, sent.text(name)]],
  );
  const faults = props.faults.map(({ field, sentence }) => ({ field, code: sentence[lang] }));
  // Unanswered questions take one line of the summary, which leads to the first.
  const open = props.faults.filter((one) => one.isQuestion);
  const summary = [
    ...faults.filter((_, at) => !props.faults[at]?.isQuestion),
    ...open.slice(0, 1).map(({ field }) => ({ field, code: w.unanswered(open.length) })),
  ];
  const state = { values: Object.fromEntries(typed), faults };
  const part = { lang, review, state };
  const { target, sheet, choices } = review;
  const hidden = {
    ...props.form.hidden,
    [shownField]: openFaults(review)
      .flatMap(({ field, isQuestion }) => (isQuestion ? [field] : []))
      .join(' '),
    contenu: target.name,
    depuis: sheet.name,
    headerShown: String(choices.headerLine),
  };
  const optionFields = /^(?:[um]\d+|filter.*)$/;
  const hasFaultyOption = faults.some(
    ({ field }) => optionFields.test(field ?? '') || textFields.includes(field ?? ''),
  );
  return (
    <form class="stack import-form" method="post" action={visit.href(props.form.path)} data-turbo="false">
      <ErrorSummary lang={lang} state={{ ...state, faults: summary }} sentences={{}} />
      <IdempotencyKey visit={visit} />
      {Object.entries(hidden).map(([name, value]) => (
        <input key={name} type="hidden" name={name} value={value} />
      ))}
      {sheets.length > 1 ? (
        <SheetField {...part} sheets={sheets} />
      ) : (
        <input type="hidden" name="feuille" value={sheet.name} />
      )}
      {sheet.separator && (
        <SeparatorField lang={lang} used={sheet.separator} named={seen.format?.separator} />
      )}
      {props.first?.({ state, sentences: {} })}
      <QuestionList {...part} sent={sent} isInView={sent ? undefined : props.isInView} />
      <SuggestionSummary lang={lang} review={review} />
      {props.preview}
      <MappingTable {...part} note={props.origin ?? w.guessed} />
      <LeftOut lang={lang} sheet={sheet} choices={choices} filteredOut={review.filteredOut} />
      <details open={hasFaultyOption}>
        <summary>{w.moreOptions}</summary>
        <div class="form">
          <HeaderField {...part} />
          <UnitFields {...part} columns={choices.columns.filter((one) => hasUnit(one) && !lacksUnit(one))} />
          {props.settings?.({ state, sentences: {} })}
          <RowFilter {...part} />
        </div>
      </details>
      <Buttons lang={lang} confirm={props.confirm} preview={props.preview} />
    </form>
  );
}

function hasUnit({ power }: ColumnChoice): boolean {
  return power !== undefined;
}

function lacksUnit({ power, currency }: ColumnChoice): boolean {
  return power === null || currency === null;
}

interface QuestionListProps extends PartProps {
  readonly sent: Form | undefined;
  readonly isInView: ChoicesFormProps['isInView'];
}

/** Open questions and unseen suggestions are in view. Answers are folded, unless they are few and nothing else is asked. */
function QuestionList({ sent, isInView, ...part }: QuestionListProps): VNode {
  const { lang, review } = part;
  const w = inLang(choiceWords, lang);
  const { asked } = review.questions;
  const open = new Set(openValues(review));
  const isNew = (value: UnknownValue): boolean =>
    open.has(value) ||
    (!isInView && sent?.values[valueField(value)] === undefined && isSuggested(review, value));
  const questions = Map.groupBy(
    asked,
    (one) => one.answer === undefined || (isInView?.(one) ?? one.isSuggested),
  );
  const values = Map.groupBy(
    review.unknown.filter((one) => one.isAsked !== false),
    isNew,
  );
  const units = review.choices.columns.filter(lacksUnit);
  const count = (isOpen: boolean): number =>
    (questions.get(isOpen)?.length ?? 0) + (values.get(isOpen)?.length ?? 0);
  const fields = (isOpen: boolean): VNode => (
    <>
      {questions.get(isOpen)?.map((question) => [
        <QuestionField key={question.name} {...part} question={question} />,
        question.columnLink && (
          <p key={`${question.name}-column`}>
            <a href={`#f-c${question.columnLink.index}`}>{question.columnLink.label[lang]}</a>
          </p>
        ),
      ])}
      <ValueFields {...part} values={values.get(isOpen) ?? []} />
    </>
  );
  return (
    <>
      {count(true) + units.length > 0 && (
        <section class="stack" aria-labelledby="questions">
          <h2 id="questions">{w.questions}</h2>
          {fields(true)}
          <UnitFields {...part} columns={units} />
        </section>
      )}
      {count(false) > 0 && (
        <details>
          <summary>{(isInView ? w.otherAnswers : w.answers)(count(false))}</summary>
          <div class="stack">{fields(false)}</div>
        </details>
      )}
    </>
  );
}

function SheetField({ lang, review, sheets }: PartProps & { readonly sheets: readonly SheetHead[] }): VNode {
  const w = inLang(choiceWords, lang);
  return (
    <SelectField
      state={untouched}
      sentences={{}}
      name="feuille"
      label={w.sheet}
      width="medium"
      value={review.sheet.name}
      choices={sheets.map(({ name, hidden }) => ({
        value: name,
        label: hidden ? w.hiddenSheet(name) : name,
      }))}
    />
  );
}

interface SeparatorProps {
  readonly lang: Lang;
  /** The character with which the sheet was read. */
  readonly used: string;
  readonly named: Separator | undefined;
}

/** Says which separator was used, and opens on the menu that changes it. */
function SeparatorField({ lang, used, named }: SeparatorProps): VNode {
  const w = inLang(separatorWords, lang);
  const known = separators.find((one) => characterOf(one) === used);
  return (
    <details>
      <summary>{w.used(known ? w[known] : used)}</summary>
      <input type="hidden" name="separatorShown" value={named ?? ''} />
      <SelectField
        state={untouched}
        sentences={{}}
        name="separator"
        label={w.label}
        hint={w.hint}
        width="medium"
        value={named ?? ''}
        choices={[
          { value: '', label: w.detected },
          ...separators.map((value) => ({ value, label: w[value] })),
        ]}
      />
    </details>
  );
}

function HeaderField({ lang, review: { sheet, choices } }: PartProps): VNode {
  const w = inLang(choiceWords, lang);
  const rows = sheet.head.map(({ line, cells }) => ({
    value: String(line),
    label: w.headerChoice(String(line), cells.filter(Boolean).join(', ').slice(0, 80).toWellFormed()),
  }));
  return (
    <SelectField
      state={untouched}
      sentences={{}}
      name="entete"
      label={w.headerLine}
      hint={w.headerLineHint}
      value={String(choices.headerLine)}
      choices={[{ value: String(noHeader), label: w.noHeader }, ...rows]}
    />
  );
}

function RowFilter({ lang, review: { choices }, state }: PartProps): VNode {
  const w = inLang(choiceWords, lang);
  const field = { state, sentences: {}, optional: formWords.optional[lang] };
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
        value={String(filtered?.index ?? '')}
        choices={[{ value: '', label: w.filterNone }, ...columns]}
      />
      <TextField
        {...field}
        name="filterValues"
        label={w.filterValues}
        hint={w.filterHint}
        value={filtered?.keep ?? ''}
      />
    </fieldset>
  );
}

function Buttons({
  lang,
  confirm,
  preview,
}: Pick<ChoicesFormProps, 'confirm' | 'preview'> & { readonly lang: Lang }): VNode {
  const w = inLang(previewWords, lang);
  return (
    <div class="form-actions">
      {confirm?.isEmpty && <p>{w.nothing}</p>}
      {confirm && !confirm.isEmpty && (
        <button class="button" type="submit" name="act" value="import">
          {confirm.label}
        </button>
      )}
      <button
        class="button"
        type="submit"
        name="act"
        value="preview"
        data-kind={confirm ? 'secondary' : undefined}
      >
        {confirm && preview ? w.update : choiceWords.check[lang]}
      </button>
      {confirm?.note && <p>{confirm.note}</p>}
    </div>
  );
}
