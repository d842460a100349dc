// What the totals gain from a file of facts. It applies the rule of the totals before and after, so the two cannot disagree.
import type { Cents } from '#kit/base/money.ts';
import { countOnce } from '#register/actors/figures/data/count-once.rules.ts';
import {
  type FactContent,
  type FactReport,
  type FactType,
  isYearTotal,
} from '#register/actors/figures/data/fact.rules.ts';
import type { ImportSource } from '#register/actors/model/import-plan.rules.ts';

const totalledTypes: readonly FactType[] = ['round', 'grant', 'debt', 'exit', 'turnover', 'net_turnover'];

/** Negative where the file's report counts instead of a larger one, or of one in another year. */
export interface Gain {
  readonly type: FactType;
  readonly year: string;
  team: Cents;
  public: Cents;
  /** The part of `public` that counts in the territory's figures. */
  local: Cents;
}

export function isTotalled({ type }: FactContent): boolean {
  return totalledTypes.includes(type);
}

/** Above that of any stored fact. */
const firstRank = 2 ** 40;

/** The fact at this position of a file, as it will be read once stored. */
export function plannedReport(content: FactContent, source: ImportSource, position: number): FactReport {
  const { mark, readOn } = source;
  return {
    ...content,
    id: '',
    source: { ...source, slug: '', consulted: readOn },
    mark,
    readOn,
    rank: firstRank + position,
    disputed: false,
    fromFigures: false,
    importId: 'planned',
  };
}

/** A year's total is confidential if one of its rounds is. */
function publicReports(reports: readonly FactReport[]): FactReport[] {
  const hidden = reports.filter((one) => one.confidential && one.type === 'round' && !isYearTotal(one));
  const years = new Set(hidden.map(({ date }) => date.slice(0, 4)));
  return reports.filter((one) => !one.confidential && !(isYearTotal(one) && years.has(one.date)));
}

export class Gains {
  readonly #gains = new Map<string, Gain>();

  /** Counts one company's reports as they are and as they will be. */
  add(
    before: readonly FactReport[],
    after: readonly FactReport[],
    isPublic: boolean,
    isLocal: boolean,
  ): void {
    this.#count(before, -1n, isPublic, isLocal);
    this.#count(after, 1n, isPublic, isLocal);
  }

  #count(reports: readonly FactReport[], sign: bigint, isPublic: boolean, isLocal: boolean): void {
    if (reports.length === 0) return;
    const shown = isPublic ? publicReports(reports) : [];
    const team = countOnce(reports);
    const counted = { team, public: shown.length === reports.length ? team : countOnce(shown) };
    for (const audience of ['team', 'public'] as const)
      for (const { type, date, euroCents } of totalledTypes.flatMap((one) => counted[audience][one])) {
        const year = date.slice(0, 4);
        const gain = this.#gains.get(`${type} ${year}`) ?? { type, year, team: 0n, public: 0n, local: 0n };
        gain[audience] += sign * (euroCents ?? 0n);
        if (audience === 'public' && isLocal) gain.local += sign * (euroCents ?? 0n);
        this.#gains.set(`${type} ${year}`, gain);
      }
  }

  /** The totals that change, by type, the latest year first. */
  list(): Gain[] {
    const changed = [...this.#gains.values()].filter((one) => one.team !== 0n || one.public !== 0n);
    const byYear = changed.sort((a, b) => b.year.localeCompare(a.year));
    return totalledTypes.flatMap((type) => byYear.filter((one) => one.type === type));
  }
}
