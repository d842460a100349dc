import { type ComponentChildren, h, type VNode } from 'preact';
import { inLang, type Lang } from '../base/i18n.ts';
import type { FormState } from '../http/form.ts';
import { BoxList, FileField, TickField } from './boxes.tsx';
import { type Condition, numberOf, numbersMet } from './conditions.ts';
import { type Choice, type FieldProps, SelectField, TextArea, TextField } from './fields.tsx';
import { rowsMax } from './form-reader.ts';
import { lengthWords } from './length.messages.ts';
import { formWords, markdownWords } from './messages.ts';

/** One thing that a form asks. */
export type Question = {
  readonly name: string;
  readonly label: string;
  readonly hint?: string;
  readonly optional?: boolean;
  /** Shown only while another answer meets this. It is sent even when hidden. */
  readonly when?: Condition;
  readonly maxlength?: number;
  /** A length that is shown and counted while writing. The browser cuts nothing. For Markdown, `maxlength` does the same. */
  readonly limit?: number;
  /** A length that only a refusal names. It is needed to go above `textCeilings`. */
  readonly lengthMax?: number;
  readonly width?: 'short' | 'medium';
  readonly autocomplete?: string;
  /** The `data-` attributes of a `text` field, for a script. */
  readonly data?: Readonly<Record<`data-${string}`, string>>;
  /** The height of a `long` text; makes a `said` one long. */
  readonly lines?: number;
  /** Gives a long text the visual editor. Show it with `markdownHtml`. */
  readonly markdown?: boolean;
  /** A number that may have three decimals. The form asks whether « 12,000 » is thousands. */
  readonly hasDecimals?: boolean;
  /** Makes `files` take one file, with one of these extensions. */
  readonly accept?: string;
  /** Keeps a `group` closed while it is empty and has no fault. With `always`, only a fault opens it. */
  readonly folded?: boolean | 'always';
} & (
  | { readonly kind: 'text' | 'email' | 'url' | 'long' | 'amount' | 'number' }
  /** Asked in both languages, as `<name>Fr` and `<name>En`. */
  | { readonly kind: 'said' }
  /** However they are typed, the action gets YYYY-MM-DD and HH:MM. A `date` may also be a month or a year. */
  | { readonly kind: 'day' | 'date' | 'hour' }
  /** Carries a value that is not shown, such as the id of a row's record. */
  | { readonly kind: 'hidden' }
  | { readonly kind: 'files'; readonly multiple?: boolean }
  /** Sends `value`, or `yes`. */
  | { readonly kind: 'tick'; readonly value?: string }
  /** Asks nothing: its label is a paragraph among the fields, unless `content` takes its place. */
  | { readonly kind: 'note'; readonly content?: ComponentChildren }
  | {
      /** A `picker` is a `choice` among many names, in which one can search. */
      readonly kind: 'choice' | 'picker';
      readonly choices: readonly Choice[];
      /** The label of the blank option. With it, a sole choice is not preselected. False for no blank option. */
      readonly prompt?: string | false;
    }
  /** One answer, or several, with every choice in view. */
  /** With `keepsOthers`, an answer that is no choice comes back as one more ticked box. */
  | { readonly kind: 'radio' | 'ticks'; readonly choices: readonly Choice[]; readonly keepsOthers?: boolean }
  /** A `group` frames a few questions; a `section` is a titled part of a long form. */
  | { readonly kind: 'group' | 'section'; readonly questions: readonly Question[] }
  /** Repeats its questions, as `<name>-<rank>-<their name>`: twelve times at most, unless `most` is given. */
  | {
      readonly kind: 'rows';
      readonly questions: readonly Question[];
      readonly more: string;
      readonly most?: number;
    }
  /** Lays out its own fields. `questions` lists them, for the faults, the dates and the version check. */
  | {
      readonly kind: 'custom';
      readonly questions: readonly Question[];
      readonly draw: (drawing: Drawing) => VNode;
    }
);

/** What a `custom` question is drawn with. */
export interface Drawing {
  readonly state: FormState;
  readonly ask: (question: Question) => VNode;
}

/** The code of each fault of `state` is already its sentence. */
interface Props<Q = Question> {
  readonly lang: Lang;
  readonly state: FormState;
  readonly question: Q;
  /** Makes the ids of a page's second form differ from the first's. */
  readonly prefix?: string;
  readonly conditions?: readonly Condition[];
}

/** The choices of a question, from their names by value. */
export function choicesOf<K extends string>(
  names: Readonly<Record<K, string>>,
  among?: readonly NoInfer<K>[],
): Choice[] {
  return (among ?? (Object.keys(names) as K[])).map((value) => ({ value, label: names[value] }));
}

/** The questions that are fields, each with what a person calls it: « Tranche 2, Montant » in a row. */
export function fieldsOf(questions: readonly Question[] = [], lang: Lang): Question[] {
  return questions.flatMap((question) => {
    if (question.kind === 'note') return [];
    if (question.kind === 'said') return bothLanguages(question, lang);
    if (question.kind !== 'rows')
      return 'questions' in question ? fieldsOf(question.questions, lang) : [question];
    return Array.from({ length: question.most ?? rowsMax }, (_, index) => rowOf(question, index + 1)).flatMap(
      (row) => fieldsOf([row], lang).map((field) => ({ ...field, label: `${row.label}, ${field.label}` })),
    );
  });
}

export function Asked(props: Props): VNode {
  const { lang, state, question, conditions = [] } = props;
  const condition = question.when && numberOf(conditions, question.when);
  const hasFault = (): boolean =>
    fieldsOf([question], lang).some(({ name }) => state.faults.some((one) => one.field === name));
  if (!condition || hasFault()) return <Part {...props} />;
  return (
    <div class="form" data-when={condition}>
      <Part {...props} />
    </div>
  );
}

function Part(props: Props): VNode {
  const { lang, state, question } = props;
  const { label, hint } = question;
  const each = (all: readonly Question[]): VNode[] =>
    all.map((one) => <Asked key={one.name} {...props} question={one} />);
  switch (question.kind) {
    case 'note':
      return <>{question.content ?? <p>{label}</p>}</>;
    case 'custom':
      return question.draw({ state, ask: (one) => <Asked key={one.name} {...props} question={one} /> });
    case 'said':
      return <BothLanguages {...props} />;
    case 'group':
    case 'section':
      if (question.folded)
        return (
          <details class="question-more" open={isAnswered(question, state, lang)}>
            <summary>{label}</summary>
            <div class="form">
              {hint && <p class="field-hint">{hint}</p>}
              {each(question.questions)}
            </div>
          </details>
        );
      return (
        <fieldset class={`form question-${question.kind}`}>
          <legend>{label}</legend>
          {hint && <p class="field-hint">{hint}</p>}
          {each(question.questions)}
        </fieldset>
      );
    case 'hidden':
      return <input type="hidden" name={question.name} value={state.values[question.name] ?? ''} />;
    case 'rows':
      return <Rows {...props} question={question} rank={1} lastUsed={lastUsedRow(question, state)} />;
    default:
      return <Control {...props} />;
  }
}

/** On a French page, the English text is behind a link until it has a value. */
function BothLanguages(props: Props): VNode {
  const { lang, state, question } = props;
  const fields = bothLanguages(question, lang);
  const [french, english] = fields.map((one) => <Asked key={one.name} {...props} question={one} />);
  const isUsed = fields.slice(1).some((one) => isAnswered(one, state, lang));
  return (
    <>
      {french}
      {lang === 'en' || isUsed ? (
        english
      ) : (
        <details class="question-more" data-kind="english">
          <summary>
            {formWords.englishVersion[lang]}
            <span class="visually-hidden"> ({question.label})</span>
          </summary>
          {english}
        </details>
      )}
    </>
  );
}

function Control({ lang, state, question, prefix = '', conditions = [] }: Props): VNode {
  const w = inLang(formWords, lang);
  const { name, label, hint, width, autocomplete } = question;
  const optional = question.optional ? w.optional : undefined;
  const id = `f-${prefix}${name}`;
  const length = lengthOf(question, lang);
  const field = { id, name, label, hint, optional, state, width, ...length, autocomplete, sentences: {} };
  const marked = (choices: readonly Choice[]): Choice[] =>
    choices.map((one) => ({ ...one, meets: numbersMet(conditions, name, one.value) }));
  switch (question.kind) {
    case 'email':
      return <TextField {...field} type="email" autocomplete={autocomplete ?? 'email'} />;
    case 'url':
      return <TextField {...field} type="url" />;
    case 'long':
      return (
        <TextArea
          {...field}
          rows={question.lines ?? 3}
          toolbar={question.markdown && <EditorPlace lang={lang} id={id} />}
        />
      );
    case 'amount':
    case 'number':
      return <TextField {...field} inputmode="decimal" width="short" />;
    case 'day':
      // A date field would drop a text that is not a date.
      return <TextField {...field} type={isDayOrBlank(state.values[name]) ? 'date' : 'text'} width="short" />;
    case 'date':
    case 'hour':
      return <TextField {...field} width="short" />;
    case 'choice':
    case 'picker': {
      const { choices, prompt } = question;
      const noBlank = prompt === false || (choices.length === 1 && !optional && !prompt);
      const blank = noBlank ? [] : [{ value: '', label: prompt ?? w.choose }];
      return (
        <SelectField
          {...field}
          choices={marked([...blank, ...choices])}
          picker={question.kind === 'picker'}
        />
      );
    }
    case 'radio':
    case 'ticks':
      return (
        <BoxList
          {...field}
          type={question.kind === 'radio' ? 'radio' : 'checkbox'}
          choices={marked(
            question.keepsOthers ? withOthers(question.choices, state.values[name]) : question.choices,
          )}
        />
      );
    case 'tick': {
      const { value = 'yes' } = question;
      return <TickField {...field} value={value} meets={numbersMet(conditions, name, value)} />;
    }
    case 'files': {
      const { accept, multiple = !accept } = question;
      return (
        <FileField
          {...field}
          accept={accept}
          multiple={multiple}
          chooseAgain={w.filesAgain}
          keptLabel={w.pictureKept}
        />
      );
    }
    default:
      return <TextField {...field} data={question.data} />;
  }
}

function lengthOf(
  { markdown, maxlength, limit }: Question,
  lang: Lang,
): Pick<FieldProps, 'limit'> & { maxlength?: number } {
  const most = limit ?? (markdown ? maxlength : undefined);
  if (most === undefined) return { maxlength };
  return { limit: { most, text: lengthWords.limit[lang](most) } };
}

/** `kit/editor` fills the element. Without scripts, the marks are typed by hand. */
function EditorPlace({ lang, id }: { readonly lang: Lang; readonly id: string }): VNode {
  return (
    <>
      <noscript>
        <p class="field-hint">{markdownWords.hint[lang]}</p>
      </noscript>
      {h('text-editor', { id: `${id}-frame` })}
    </>
  );
}

const othersMax = 1000;

function withOthers(choices: readonly Choice[], answers = ''): Choice[] {
  const offered = new Set(['', ...choices.map(({ value }) => value)]);
  const others = [...new Set(answers.split('\n'))].filter((one) => !offered.has(one)).slice(0, othersMax);
  return [...choices, ...others.map((value) => ({ value, label: value }))];
}

function isDayOrBlank(text = ''): boolean {
  return /^(\d{4}-\d\d-\d\d)?$/.test(text);
}

function isAnswered(question: Question, { values, faults, pictures = [] }: FormState, lang: Lang): boolean {
  return fieldsOf([question], lang).some(
    ({ name }) =>
      (question.folded !== 'always' && values[name]) ||
      faults.some((one) => one.field === name) ||
      pictures.some((one) => one.field === name),
  );
}

function bothLanguages(question: Question, lang: Lang): Question[] {
  const w = inLang(formWords, lang);
  const shape = question.lines
    ? ({
        kind: 'long',
        lines: question.lines,
        markdown: question.markdown,
        ...(question.markdown && { maxlength: question.maxlength }),
      } as const)
    : ({ kind: 'text' } as const);
  return [
    {
      ...question,
      ...shape,
      when: undefined,
      name: `${question.name}Fr`,
      label: `${question.label}, ${w.inFrench}`,
    },
    {
      ...shape,
      name: `${question.name}En`,
      label: `${question.label}, ${w.inEnglish}`,
      optional: true,
      lengthMax: question.lengthMax ?? question.maxlength,
    },
  ];
}

type Repeated = Extract<Question, { kind: 'rows' }>;

function rowOf({ name, label, hint, questions }: Repeated, rank: number): Question {
  const inRow = (one: Question): Question => ({
    ...(one.kind === 'group' ? { ...one, questions: one.questions.map(inRow) } : one),
    name: `${name}-${rank}-${one.name}`,
  });
  const named = questions.map(inRow);
  return {
    kind: 'group',
    name,
    label: `${label} ${rank}`,
    questions: named,
    ...(rank === 1 && hint && { hint }),
  };
}

/** The rank of the last row in which something was typed; 0 if there is none. */
function lastUsedRow({ name }: Repeated, { values }: FormState): number {
  return Object.keys(values)
    .filter((field) => field.startsWith(`${name}-`) && values[field] !== '')
    .reduce((last, field) => Math.max(last, Number(field.split('-')[1]) || 0), 0);
}

/** Each row folds the next one: adding a row needs neither a script nor the server. */
function Rows({ rank, ...props }: Props<Repeated> & { readonly rank: number; readonly lastUsed: number }) {
  const { question, lastUsed } = props;
  const rest = (
    <div class="form">
      <Asked {...props} question={rowOf(question, rank)} />
      {rank < (question.most ?? rowsMax) && <Rows {...props} rank={rank + 1} />}
    </div>
  );
  if (rank <= lastUsed || (rank === 1 && !question.optional)) return rest;
  return (
    <details class="question-more">
      <summary>{question.more}</summary>
      {rest}
    </details>
  );
}
