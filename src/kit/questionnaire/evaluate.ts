// The one reading of a typed form: what is shown, what is answered, what is wrong and who is not eligible.
import type { Lang } from '../base/i18n.ts';
import { type Cents, sumCents } from '../base/money.ts';
import { ok, type Result, refuse } from '../base/result.ts';
import { meets } from '../fields/condition.ts';
import { describeField } from '../fields/describe.ts';
import { faultOf } from '../fields/faults.ts';
import { type CellValue, type Field, type FieldFault, isChoice } from '../fields/field.ts';
import { readCodes } from '../fields/form.ts';
import { type Particulars, worded } from '../http/objection.ts';
import { ageOn, ageQuestions, dependsOnAge } from './age.ts';
import {
  type Answer,
  type AnswerRow,
  type Answers,
  addedLineKeys,
  answerName,
  rowKeys,
  type StoredLine,
  type Texts,
} from './answers.ts';
import { type LineAmount, labelOfLine, passedCaps } from './budget-rules.ts';
import {
  type BudgetItem,
  type BudgetSide,
  type EligibilityRule,
  fieldOf,
  type Item,
  isFile,
  limits,
  type QuestionItem,
  type Questionnaire,
  type RowsItem,
} from './definition.ts';
import { answerRefusals } from './messages.ts';
import { isMet, itemsInView, type Known } from './visibility.ts';

/** A refusal that a declared form shows as it is. */
export interface AnswerFault {
  readonly field: string;
  readonly code: string;
  readonly sentence: string;
}

export interface AnswerContext {
  /** Of whoever typed: it settles « 1,234 », and words the faults. */
  readonly lang: Lang;
  readonly ownFields?: readonly Field[];
  /** Whether the file question with this key has a file. Without it, no file is asked for. */
  readonly hasFile?: (key: string) => boolean;
  /** The day on which ages are counted. Without it, no test on an age is met. */
  readonly filedOn?: string | undefined;
  /** A date that gives an age cannot be later. By default, `filedOn`. */
  readonly today?: string | undefined;
  /** The applicant has no company yet, so its age may be unknown. */
  readonly isFounder?: boolean | undefined;
}

export interface Evaluation {
  /** The keys of the items that their conditions, and their section's, leave in view. */
  readonly shown: ReadonlySet<string>;
  readonly answers: Answers;
  /** All that stops the filing, `brokenRules` included. */
  readonly faults: readonly AnswerFault[];
  readonly brokenRules: readonly EligibilityRule[];
}

export function ruleName({ key }: EligibilityRule): string {
  return `eligibility.${key}`;
}

export function readText(field: Field, text: string | undefined, lang: Lang): Result<CellValue, FieldFault> {
  const typed = text ?? '';
  return isChoice(field) ? readCodes(field, typed.split('\n')) : field.parseAnswer(typed, lang);
}

export function evaluate(questionnaire: Questionnaire, texts: Texts, context: AnswerContext): Evaluation {
  const { items, rules } = questionnaire;
  const { lang, ownFields = [], filedOn } = context;
  const known = new Map<string, { field: Field; value: CellValue }>();
  for (const field of ownFields) {
    const read = readText(field, texts[field.key], lang);
    if (read.ok) known.set(field.key, { field, value: read.value });
  }
  const reader = new AnswerReader(texts, context, known);
  const [shown, answers] = [new Set<string>(), new Map<string, Answer>()];
  for (const item of itemsInView(items, known)) {
    shown.add(item.key);
    const answer = reader.read(item);
    if (answer !== null) answers.set(item.key, answer);
    if (item.kind === 'question') known.set(item.key, { field: fieldOf(item), value: answer as CellValue });
  }
  for (const item of ageQuestions(questionnaire)) if (shown.has(item.key)) reader.checkAge(item, rules);
  const hasAge = filedOn === undefined ? undefined : ageOn(filedOn);
  const brokenRules = rules.filter((one) => isMet(one.when, known, hasAge));
  const ineligible = brokenRules.map((one) => ({
    field: ruleName(one),
    code: 'INELIGIBLE',
    sentence: one.message[lang],
  }));
  return {
    shown,
    answers: Object.fromEntries(answers),
    faults: [...ineligible, ...reader.faults],
    brokenRules,
  };
}

const lineName = { fr: 'Ligne', en: 'Line' };
/** Low enough for a budget's total to stay exact as a JSON number. */
const lineAmount = describeField({ key: 'amount', type: 'amount', label: lineName, max: 10 ** 13 });
const lineLabel = describeField({ key: 'label', type: 'text', label: lineName });

class AnswerReader {
  readonly faults: AnswerFault[] = [];
  readonly #texts: Texts;
  readonly #context: AnswerContext;
  readonly #known: Known;

  constructor(texts: Texts, context: AnswerContext, known: Known) {
    this.#texts = texts;
    this.#context = context;
    this.#known = known;
  }

  read(item: Item): Answer | null {
    if (item.kind === 'rows') return this.#rows(item);
    if (item.kind === 'budget') return this.#budget(item);
    if (item.kind !== 'question') return null;
    if (!isFile(item)) return this.#question(item, answerName(item.key));
    if (item.required && this.#context.hasFile?.(item.key) === false)
      this.#refuse(item, 'DOCUMENT_MISSING', { text: item.label[this.#context.lang] });
    return null;
  }

  /** A blank or future date would pass any age limit. Call it once every answer is read. */
  checkAge(item: QuestionItem, rules: readonly EligibilityRule[]): void {
    const { filedOn, today = filedOn, isFounder } = this.#context;
    if (today === undefined || this.faults.some(({ field }) => field === answerName(item.key))) return;
    const day = this.#known.get(item.key)?.value;
    if (typeof day === 'string') {
      // A founder who must answer can only give the planned day.
      if (day > today && !(isFounder && item.required)) this.#refuse(item, 'AGE_DAY_IN_FUTURE');
    } else if (!isFounder && rules.some((rule) => dependsOnAge(rule, item.key, this.#known)))
      this.#refuse(item, 'AGE_DAY_REQUIRED');
  }

  /** `line` is a budget's side and a line's key, for a fault of that line. */
  #refuse(
    { key }: Item,
    code: keyof typeof answerRefusals,
    particulars: Particulars = {},
    line: readonly string[] = [],
  ): void {
    const sentence = worded(answerRefusals[code], particulars, this.#context.lang);
    this.faults.push({ field: answerName(key, ...line), code, sentence });
  }

  #kept(name: string, read: Result<CellValue, FieldFault>, required: boolean): CellValue {
    const fault = read.ok ? required && read.value === null && faultOf('REQUIRED') : read.refusals[0];
    if (fault)
      this.faults.push({ field: name, code: fault.code, sentence: fault.message[this.#context.lang] });
    return read.ok ? read.value : null;
  }

  #question(item: QuestionItem, name: string): CellValue {
    const read = readText(fieldOf(item), this.#texts[name], this.#context.lang);
    return this.#kept(name, read.ok ? withinBounds(item, read.value) : read, item.required);
  }

  #rows(item: RowsItem): Answer | null {
    const keys = rowKeys(item, this.#texts);
    const rows = keys
      .filter((row) => item.columns.some(({ key }) => this.#texts[answerName(item.key, row, key)]?.trim()))
      .map((row): AnswerRow => {
        const cells = item.columns.flatMap((column) => {
          const value = this.#question(column, answerName(item.key, row, column.key));
          return value === null ? [] : [[column.key, value] as const];
        });
        return { key: row, cells: Object.fromEntries(cells) };
      });
    if (keys.length > limits.rows) this.#refuse(item, 'TOO_MANY_ROWS', { text: String(limits.rows) });
    if (rows.length === 0 && item.required && item.columns.length > 0) this.#refuse(item, 'ROW_REQUIRED');
    return rows.length > 0 ? { rows } : null;
  }

  #lines(item: BudgetItem, side: BudgetSide): StoredLine[] {
    const read = (field: Field, name: string, required: boolean): CellValue =>
      this.#kept(name, readText(field, this.#texts[name], this.#context.lang), required);
    const added = addedLineKeys(item, side, this.#texts);
    if (added.length > limits.rows) this.#refuse(item, 'TOO_MANY_ROWS', { text: String(limits.rows) });
    const lines = [
      ...item[side].map(({ key }) => ({
        key,
        label: null,
        cents: read(lineAmount, answerName(item.key, side, key), false),
      })),
      ...added.map((key) => {
        const name = answerName(item.key, side, key);
        const isUsed = Boolean(this.#texts[name]?.trim() || this.#texts[`${name}.label`]?.trim());
        const label = String(read(lineLabel, `${name}.label`, isUsed) ?? '');
        return { key, label, cents: read(lineAmount, name, isUsed) };
      }),
    ];
    return lines.flatMap(({ cents, ...line }) => (typeof cents === 'string' ? [{ ...line, cents }] : []));
  }

  #budget(item: BudgetItem): Answer | null {
    const faultCount = this.faults.length;
    const [costs, resources] = [this.#lines(item, 'costs'), this.#lines(item, 'resources')];
    const isEmpty = costs.length + resources.length === 0;
    // The totals of a budget with an unreadable line would mislead.
    if (this.faults.length === faultCount) {
      if (!isEmpty) {
        this.#checkLines(item, [...amountsOf('costs', costs), ...amountsOf('resources', resources)]);
        this.#checkTotals(item, totalOf(costs), totalOf(resources));
      } else if (item.required) this.#refuse(item, 'BUDGET_REQUIRED');
    }
    return isEmpty ? null : { costs, resources };
  }

  #checkLines(item: BudgetItem, lines: readonly LineAmount[]): void {
    const { lang } = this.#context;
    for (const { side, key, label, cents, limit } of passedCaps(item, lines))
      this.#refuse(item, 'LINE_OVER_CAP', { text: label[lang], amount: cents - limit, limit }, [side, key]);
    const { grantLine } = item;
    const asked = this.#known.get('asked')?.value;
    if (grantLine === undefined || typeof asked !== 'string') return;
    const [amount, limit] = [lines.find(({ key }) => key === grantLine)?.cents ?? 0n, BigInt(asked)];
    const text = labelOfLine(item, grantLine)[lang];
    if (amount !== limit)
      this.#refuse(item, 'LINE_NOT_ASKED', { text, amount, limit }, ['resources', grantLine]);
  }

  #checkTotals(item: BudgetItem, costs: Cents, resources: Cents): void {
    const own = (key: 'cost' | 'asked'): Cents | null => {
      const value = item.checks.includes(key) ? this.#known.get(key)?.value : null;
      return typeof value === 'string' ? BigInt(value) : null;
    };
    const compare = (limit: Cents | null, above: BudgetRefusal | null, below: BudgetRefusal): void => {
      if (limit === null || limit === costs) return;
      if (costs < limit) this.#refuse(item, below, { amount: limit - costs, limit });
      else if (above) this.#refuse(item, above, { amount: costs - limit, limit });
    };
    compare(
      item.checks.includes('balanced') ? resources : null,
      'COSTS_OVER_RESOURCES',
      'COSTS_UNDER_RESOURCES',
    );
    compare(own('cost'), 'COSTS_OVER_COST', 'COSTS_UNDER_COST');
    compare(own('asked'), null, 'COSTS_UNDER_ASKED');
  }
}

type BudgetRefusal = Extract<keyof typeof answerRefusals, `COSTS_${string}`>;

function amountsOf(side: BudgetSide, lines: readonly StoredLine[]): LineAmount[] {
  return lines.map(({ key, cents }) => ({ side, key, cents: BigInt(cents) }));
}

function totalOf(lines: readonly StoredLine[]): Cents {
  return sumCents(lines.map((one) => BigInt(one.cents)));
}

function withinBounds(item: QuestionItem, value: CellValue): Result<CellValue, FieldFault> {
  const field = fieldOf(item);
  const outside = (op: '<' | '>', bound: string | undefined): FieldFault | null => {
    if (bound === undefined || !meets(field, value, { op, value: bound })) return null;
    const [fr, en] = [{ text: field.show(bound, 'fr') }, { text: field.show(bound, 'en') }];
    if (item.type !== 'day') return faultOf(op === '<' ? 'TOO_SMALL' : 'TOO_LARGE', { fr, en });
    const code = op === '<' ? 'DAY_TOO_EARLY' : 'DAY_TOO_LATE';
    const sentence = answerRefusals[code];
    return { code, message: { fr: worded(sentence, fr, 'fr'), en: worded(sentence, en, 'en') } };
  };
  const fault = outside('<', item.min) ?? outside('>', item.max);
  return fault ? refuse(fault) : ok(value);
}
