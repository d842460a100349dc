// What an import asks about a file, and where the answers come from.
import type { Said } from '../base/i18n.ts';
import { sha256 } from '../base/ids.ts';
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
  /** Preselected. Never an answer that commits money, a seat or a payment. */
  readonly suggested?: string | undefined;
  /** The suggestion is no guess, so the question is folded with those already answered. */
  readonly isFolded?: boolean;
  /** What earlier releases did without asking. A program written for them, which cannot answer, still gets it. */
  readonly released?: string;
  /** For a question that came with `asksAmountsField`: the answer of a form without that field. */
  readonly unasked?: string | undefined;
  /** For a question that came with `asksChangesField`: the answer of a form without that field. */
  readonly withoutChanges?: string | undefined;
  /** For a suggestion that changed with `checksRowsField`: the answer of a form without that field. */
  readonly withoutChecks?: string | undefined;
  /** For a question that came with `checksUnitsField`: the answer of a form without that field. */
  readonly withoutUnitChecks?: string | undefined;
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

/** Sent by every form of an import. A form without it comes from a program written for an earlier release. */
export const asksField = 'asks';
/** Sent by the forms that ask about running totals, a title's year and the new companies of a list of rounds. */
export const asksAmountsField = 'asksAmounts';
/** Sent by the forms that ask who refuses mail. */
export const asksRefusalsField = 'asksRefusals';
/** Its value in the forms that also ask about columns with an unknown heading. Release 0.9 sent `yes`. */
export const asksAllRefusals = 'all';
/** Sent by the forms that ask which list a file replaces, and about doubtful names, contradicting towns, closed companies and schools. */
export const asksChangesField = 'asksChanges';
/**
 * Sent by the forms that check names, places, links and repeated rounds, and kept with the answers. A post without it gets the
 * suggestions and the result of release 0.8.
 */
export const checksRowsField = 'checksRows';
/** Sent by the forms that ask about amounts that are implausible in the unit that their file states. */
export const checksUnitsField = 'checksUnits';
/** Sent by the form: the fields of the open questions that it showed. */
export const shownField = 'shown';
/** The option of a list that is not answered yet. */
export const unanswered = '?';

export function isFromProgram(form: Form | undefined): boolean {
  return form !== undefined && form.text(asksField) === '';
}

export function asksEveryRefusal(form: Form | undefined): boolean {
  return form === undefined || form.text(asksRefusalsField) === asksAllRefusals;
}

/** A form field for a question about these rows or values, which keeps its name when rows move. */
export function questionName(prefix: string, ...about: readonly (string | number | bigint)[]): string {
  return `${prefix}-${sha256(about.join('\n')).slice(0, 10)}`;
}

function dayOf(typed = ''): string | undefined {
  const read = parseDate(typed);
  return read.ok && isPlainDate(read.value) ? read.value : undefined;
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
      this.#form?.text(asksAmountsField) === '' ? question.unasked : undefined,
      this.#form?.text(asksChangesField) === '' ? question.withoutChanges : undefined,
      isFromProgram(this.#form) ? question.released : undefined,
      this.#form?.text(checksRowsField) === '' ? question.withoutChecks : undefined,
      this.#form?.text(checksUnitsField) === '' ? question.withoutUnitChecks : undefined,
      this.#form?.text(shownField).split(' ').includes(name) === false ? question.ifNotShown : undefined,
    ]
      .map((answer) => (question.isDay ? dayOf(answer) : answer))
      .find((answer) =>
        question.isDay ? answer !== undefined : options.some((one) => one.value === answer),
      );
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
