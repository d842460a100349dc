// What an import adds to the territory's companies, jobs and funds. Its organisations are measured as they are and as they will be.
import { sumCents } from '#kit/base/money.ts';
import type { Choices } from '#kit/imports/target.ts';
import { type Counting, countingKey } from '#register/actors/core/counting.rules.ts';
import { communeContent } from '#register/actors/fields/parse.rules.ts';
import type { TypedIndicator } from '#register/actors/figures/built-in.rules.ts';
import { readBracket } from '#register/actors/figures/data/bracket.rules.ts';
import { type Measurable, measure, type TerritoryMeasure } from '#register/actors/figures/measure.rules.ts';
import { localJobsCode, wholeHeadcountNote } from '#register/actors/figures/measured-figures.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { CountedPerimeter } from '#register/actors/places/in-perimeter.rules.ts';
import { yearlyAmountOf } from '#register/team-table/table/amounts/rules.ts';
import { headcountYear } from '#register/team-table/table/headcount.rules.ts';
import { countingOfRow } from '../perimeter/side.rules.ts';
import type { PlannedRow } from '../plan-import.rules.ts';
import { isTeamOnly } from '../visibility/rules.ts';

export interface Headline {
  readonly companies: number;
  readonly jobs: number;
  /** Raised in all years. */
  readonly cents: bigint;
  /** The large employers that `jobs` leaves out. */
  readonly large: number;
}

export function headlineOf({
  companies,
  jobs,
  funds,
  largeWithoutJobs,
}: TerritoryMeasure<Measurable>): Headline {
  const cents = sumCents([...funds.values()].map((one) => one.cents));
  return { companies: companies.length, jobs: jobs.minimum ?? 0, cents, large: largeWithoutJobs };
}

const gainField = 'headlineGain';

/** A list's preview is stored, so its gain is kept with its choices. */
export function withGain(choices: Choices, { companies, jobs, cents, large }: Headline): Choices {
  return {
    ...choices,
    answers: { ...choices.answers, [gainField]: `${companies} ${jobs} ${cents} ${large}` },
  };
}

export function withoutGain(choices: Choices): Choices {
  const { [gainField]: _gain, ...answers } = choices.answers;
  return { ...choices, answers };
}

export function storedGain(choices: Choices | null): Headline | undefined {
  const [companies, jobs, cents, large = '0'] = choices?.answers[gainField]?.split(' ') ?? [];
  return cents
    ? { companies: Number(companies), jobs: Number(jobs), cents: BigInt(cents), large: Number(large) }
    : undefined;
}

const blank: Measurable = {
  kind: '',
  communeCode: null,
  foundedOn: null,
  closedOn: null,
  headcounts: [],
  localJobs: [],
  raised: [],
};

/** `text` is a number or a bracket. Anything else removes that year's figure. */
export function withJobs(
  one: Measurable,
  list: 'headcounts' | 'localJobs',
  year: number,
  text: string,
): Measurable {
  const read = /^[\d.]+$/.test(text) ? { low: Number(text), high: Number(text) } : readBracket(text);
  const figures = one[list].filter((figure) => figure.year !== year);
  if (read) figures.push({ year, value: read.low, high: read.high < Infinity ? read.high : null });
  return { ...one, [list]: figures.sort((a, b) => a.year - b.year) };
}

/** `key` is a field's or a column's of the team's table. A commune is given by its code. */
function withCell(one: Measurable, key: string, value: string | null): Measurable {
  if (key === 'kind') return { ...one, kind: value?.split('.')[0] ?? one.kind };
  if (key === 'commune') return { ...one, communeCode: value };
  if (key === 'country') return { ...one, country: value };
  if (key === 'active_from') return { ...one, foundedOn: value };
  if (key === 'active_until') return { ...one, closedOn: value };
  if (key === countingKey) return { ...one, counting: value as Counting | null };
  const [year, amount] = [headcountYear(key), yearlyAmountOf(key)];
  if (year !== null) return withJobs(one, 'headcounts', year, value ?? '');
  if (amount?.type !== 'raised') return one;
  const others = one.raised.filter((each) => each.year !== amount.year);
  return {
    ...one,
    raised: [...others, { year: amount.year, cents: BigInt(/^\d+$/.exec(value ?? '')?.[0] ?? 0) }],
  };
}

function withValues(before: Measurable, { changes, remarks }: PlannedRow): Measurable {
  let one = before;
  for (const { superseded } of remarks)
    for (const [field] of superseded?.gone ?? []) one = withCell(one, field, null);
  for (const { field, kind, after } of changes)
    if (kind !== 'beside') one = withCell(one, field, typeof after === 'string' ? after : after.code);
  const counting = countingOfRow(remarks);
  if (counting) one = withCell(one, countingKey, counting);
  for (const { edit } of remarks) {
    const value = edit?.value?.toString() ?? null;
    if (edit)
      one = withCell(one, edit.key, value && edit.key === 'commune' ? communeContent(value).code : value);
  }
  return one;
}

function withFigure(
  before: Measurable,
  row: PlannedRow,
  { index, figure }: MappedColumn,
  { id, code }: TypedIndicator,
): Measurable {
  const list = code === localJobsCode && figure?.note !== wholeHeadcountNote ? 'localJobs' : 'headcounts';
  const isGone = row.remarks.some(({ superseded }) => superseded?.column === index);
  const one = isGone ? withJobs(before, list, Number(figure?.year), '') : before;
  const given = row.figures?.find(
    ({ indicator, period }) =>
      indicator.id === id && (period === figure?.year || figure?.yearAt !== undefined),
  );
  const isShown = isGone || row.remarks.some((said) => said.code === 'FIGURE_ADDED' && said.column === index);
  if (!given || given.confidential || !isShown) return one;
  const { content, period } = given;
  return withJobs(
    one,
    list,
    Number(period),
    content.is === 'number' ? content.number : content.is === 'words' ? content.words : '',
  );
}

export interface Territory {
  /** The public ones, by id. */
  readonly organisations: ReadonlyMap<string, Measurable>;
  readonly indicators: readonly TypedIndicator[];
  readonly perimeter: CountedPerimeter;
  readonly day: string;
}

export class Forecast {
  readonly #territory: Territory;
  readonly #changed = new Map<string, Measurable>();
  readonly #gain = { companies: 0, jobs: 0, cents: 0n, large: 0 };

  constructor(territory: Territory) {
    this.#territory = territory;
  }

  /** Does nothing for an organisation that is not public. */
  change(actor: string, change: (one: Measurable) => Measurable): void {
    const one = this.#changed.get(actor) ?? this.#territory.organisations.get(actor);
    if (one) this.#changed.set(actor, change(one));
  }

  addRow(row: PlannedRow, columns: readonly MappedColumn[]): void {
    const { actor, outcome } = row;
    if (actor === null || (outcome !== 'created' && outcome !== 'updated')) return;
    if (outcome === 'created' && !isTeamOnly(row)) this.#changed.set(actor, blank);
    this.change(actor, (one) => withValues(one, row));
    for (const column of columns) {
      const indicator =
        column.figure && this.#territory.indicators.find(({ code }) => code === column.figure?.code);
      if (indicator && (indicator.type === 'headcount' || indicator.code === localJobsCode))
        this.change(actor, (one) => withFigure(one, row, column, indicator));
    }
  }

  /** Counts an organisation that will change no more, and frees it. */
  settle(actor: string): void {
    const { organisations, perimeter, day } = this.#territory;
    const changed = this.#changed.get(actor);
    if (!changed) return;
    this.#changed.delete(actor);
    const before = headlineOf(measure([organisations.get(actor) ?? blank], perimeter, day));
    const after = headlineOf(measure([changed], perimeter, day));
    this.#gain.companies += after.companies - before.companies;
    this.#gain.jobs += after.jobs - before.jobs;
    this.#gain.cents += after.cents - before.cents;
    this.#gain.large += after.large - before.large;
  }

  gain(): Headline {
    for (const actor of this.#changed.keys()) this.settle(actor);
    return this.#gain;
  }
}
