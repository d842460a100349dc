// What an import asks about a file, and where the answers come from.
import type { Said } from '../base/i18n.ts';
import { sha256 } from '../base/ids.ts';
import { tidyValue } from '../base/text.ts';
import { isPlainDate } from '../dates/calendar.ts';
import { parseDate } from '../dates/parse-date.ts';
import type { Form } from '../http/form.ts';

export interface ValueOption {
  readonly value: string;
  readonly label: Said;
  readonly group?: Said;
}

export interface ImportQuestion {
  /** Its form field. Asking again under one name adds an example to the same question. */
  readonly name: string;
  readonly label: Said;
  readonly hint?: Said;
  /** A link under the question to the menu of one of the file's columns. */
  readonly columnLink?: { readonly index: number; readonly label: Said };
  readonly options: readonly ValueOption[];
  /** The answer is a day to type, given as YYYY-MM-DD. There are then no options. */
  readonly isDay?: boolean;
  /** The answer is a text to type. There are then no options. */
  readonly isText?: boolean;
  /** Preselected. Never an answer that commits money, a seat or a payment. */
  readonly suggested?: string | undefined;
  /** The suggestion is no guess, so the question is folded with those already answered. */
  readonly isFolded?: boolean;
  /** The answer of a sent form that did not show this question. */
  readonly ifNotShown?: string | undefined;
  /** The answer serves the next file with the same headings. Not for a question about some rows. */
  readonly remembered?: boolean;
}

export interface AskedQuestion extends ImportQuestion {
  readonly answer: string | undefined;
  /** The answer is only the suggestion, which nobody has seen yet. */
  readonly isSuggested: boolean;
  /** The first few, of `count`. */
  readonly examples: string[];
  count: number;
}

/** Gives the answer, or undefined while the question is open: the import then waits for it. */
export type Ask = (question: ImportQuestion, example?: string) => string | undefined;

type Answers = Readonly<Record<string, string>>;

/** Sent by the pages: the fields of the open questions that they showed. */
export const shownField = 'shown';
/** The option of a list that is not answered yet. */
export const unanswered = '?';

/** No page was shown for this post, so a question that it leaves open is refused instead of shown next. */
export function skipsPage(form: Form | undefined): boolean {
  return form !== undefined && form.values[shownField] === undefined;
}

/** A form field for a question about these rows or values, which keeps its name when rows move. */
export function questionName(prefix: string, ...about: readonly (string | number | bigint)[]): string {
  return `${prefix}-${sha256(about.join('\n')).slice(0, 10)}`;
}

function dayOf(typed = ''): string | undefined {
  const read = parseDate(typed);
  return read.ok && isPlainDate(read.value) ? read.value : undefined;
}

function readAnswer({ isDay, isText, options }: ImportQuestion, given?: string): string | undefined {
  if (isDay) return dayOf(given);
  if (isText) return tidyValue(given ?? '') || undefined;
  return options.find((one) => one.value === given)?.value;
}

const examplesMax = 5;

/** The questions of one file. An answer comes from the form, else from this file's stored choices, else from the last file's. */
export class Questions {
  readonly #asked = new Map<string, AskedQuestion>();
  readonly #form: Form | undefined;
  readonly #made: Answers;
  readonly #earlier: Answers;
  readonly #carried: Answers;

  /** `carried` replaces the questions' own suggestions. */
  constructor(form?: Form, made: Answers = {}, earlier: Answers = {}, carried: Answers = {}) {
    this.#form = form;
    this.#made = made;
    this.#earlier = earlier;
    this.#carried = carried;
  }

  readonly ask: Ask = (question, example) => {
    const asked = this.#asked.get(question.name) ?? this.#answered(question);
    this.#asked.set(question.name, asked);
    if (example === undefined) return asked.answer;
    asked.count += 1;
    if (asked.examples.length < examplesMax && !asked.examples.includes(example))
      asked.examples.push(example);
    return asked.answer;
  };

  #answered(question: ImportQuestion): AskedQuestion {
    const { name, options } = question;
    const carried = options.find((one) => one.value === this.#carried[name])?.value;
    const suggested = carried ?? question.suggested;
    const given = [
      this.#form?.values[name],
      this.#made[name],
      question.remembered ? this.#earlier[name] : undefined,
      this.#form?.text(shownField).split(' ').includes(name) === false ? question.ifNotShown : undefined,
    ]
      .map((answer) => readAnswer(question, answer))
      .find((answer) => answer !== undefined);
    const isSuggested =
      given === undefined ? suggested !== undefined && !question.isFolded : given === carried;
    return { ...question, answer: given ?? suggested, isSuggested, examples: [], count: 0 };
  }

  /** Rewords a question, if it was asked, with what a later step found. */
  reword(name: string, words: Pick<ImportQuestion, 'label' | 'hint'>): void {
    const asked = this.#asked.get(name);
    if (asked) this.#asked.set(name, { ...asked, ...words });
  }

  /** Takes back a question that a later step made pointless. */
  withdraw(name: string): void {
    this.#asked.delete(name);
  }

  get asked(): readonly AskedQuestion[] {
    return [...this.#asked.values()];
  }

  /** By form field; with `remembered`, only those for the next file. */
  answers(which: 'all' | 'remembered' = 'all'): Answers {
    return Object.fromEntries(
      this.asked.flatMap(({ name, answer, remembered }) =>
        answer === undefined || (which === 'remembered' && !remembered) ? [] : [[name, answer]],
      ),
    );
  }
}
