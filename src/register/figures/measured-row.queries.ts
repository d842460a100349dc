import { memoize } from '#kit/base/memoize.ts';
import type { ListedRow } from '../core/listed.queries.ts';
import type { YearFigures } from '../figure-data/figures.rules.ts';
import { type MeasuredActor, type MeasuredFigures, measuredFigures } from './measured-figures.rules.ts';

const noYears: readonly YearFigures[] = [];
const keptFigures = memoize((years: readonly YearFigures[]): MeasuredFigures => measuredFigures(years));

/** A cached row as `measure` reads it. A copy of its fields would take over twice the memory, for every organisation. */
export class MeasuredRow implements MeasuredActor {
  readonly #row: ListedRow;
  readonly #figures: MeasuredFigures;
  readonly years: readonly YearFigures[];

  constructor(row: ListedRow, years: readonly YearFigures[] = noYears) {
    this.#row = row;
    this.#figures = keptFigures(years);
    this.years = years;
  }

  /** Equal for two rows that `measure` cannot tell apart, whatever their figures. */
  get text(): string {
    const { id, slug, kind, communeCode, country, counting, foundedOn, closedOn } = this;
    return JSON.stringify([id, slug, kind, communeCode, country, counting, foundedOn, closedOn]);
  }

  /** A startup and an SME count alike, so a change from one to the other adds nothing up again. */
  get kind(): string {
    return this.#row.kind === 'startup' ? 'sme' : this.#row.kind;
  }

  get id(): ListedRow['id'] {
    return this.#row.id;
  }

  get slug(): ListedRow['slug'] {
    return this.#row.slug;
  }

  get communeCode(): ListedRow['communeCode'] {
    return this.#row.communeCode;
  }

  get country(): ListedRow['country'] {
    return this.#row.country;
  }

  get counting(): ListedRow['counting'] {
    return this.#row.counting;
  }

  get foundedOn(): ListedRow['activeFrom'] {
    return this.#row.activeFrom;
  }

  get closedOn(): ListedRow['activeUntil'] {
    return this.#row.activeUntil;
  }

  get headcounts(): MeasuredFigures['headcounts'] {
    return this.#figures.headcounts;
  }

  get localJobs(): MeasuredFigures['localJobs'] {
    return this.#figures.localJobs;
  }

  get raised(): MeasuredFigures['raised'] {
    return this.#figures.raised;
  }
}
