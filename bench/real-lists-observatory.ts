// The dashboard's outcomes and funding of companies, beside the same figures worked out with none of Totem's code.
import type { Visitor } from '../test/harness/visitor.ts';
import { countedRounds, letters } from './real-lists-expected.ts';
import { type LocalFigures, totalRaised } from './real-lists-territories.ts';

const since = 2015;

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

/** The year of each company's rounds. One without an amount counts too. */
function roundYears({ lists }: LocalFigures): Map<string, number[]> {
  const withAmounts = lists.map((list) => ({
    ...list,
    rows: list.rows.map((row) => (row['amount'] === '' ? { ...row, amount: '0' } : row)),
  }));
  const byCompany = Map.groupBy(countedRounds(withAmounts), ({ company }) => company);
  return new Map([...byCompany].map(([name, own]) => [name, own.map(({ month }) => Math.floor(month / 12))]));
}

/** Whether a stage of its first year, or a stated total above its rounds, shows that earlier rounds are missing. */
function lacksFirstRound({ lists }: LocalFigures, name: string, firstYear: number): boolean {
  const rounds = countedRounds(lists).filter(({ company }) => company === name);
  const stages = rounds.flatMap(({ month, stage }) => (Math.floor(month / 12) === firstYear && stage) || []);
  const isLate = stages.length > 0 && !stages.some((stage) => /^(?:seed|a)$/i.test(stage));
  return isLate || sum(rounds.map(({ euros }) => euros)) < 0.95 * totalRaised(lists, name);
}

export async function observatoryComparisons(
  reader: Visitor,
  local: LocalFigures,
): Promise<[what: string, published: number, expected: number][]> {
  const { root } = await reader.get(`/en/acteurs/tableau?depuis=${since}`);
  const shown = (key: string, part: 'number' | 'perimeter', at = 0): number =>
    Number(root.querySelector(`[data-answer=${key}] .figure-${part}`)?.text.match(/[\d.]+/g)?.[at] ?? 0);
  const founded = new Map<string, number>();
  for (const { rows, name } of local.lists)
    for (const row of rows) {
      const year = /\d{4}/.exec(row['date de création'] ?? '')?.[0];
      if (year) founded.set(letters(row[name] ?? ''), Number(year));
    }
  const rounds = roundYears(local);
  const known = [...rounds]
    .filter(([name, years]) => !lacksFirstRound(local, name, Math.min(...years)))
    .map(([name, years]) => years.map((year) => year - (founded.get(name) ?? Infinity)))
    .filter((own) => own.every((age) => age >= 0));
  // Under five companies, nothing is published, which counts as 0 on both sides.
  const ages = known.length < 5 ? [] : known;
  const first = ages.map((own) => Math.min(...own)).sort((a, b) => a - b);
  const middle = first.slice(Math.floor((first.length - 1) / 2), Math.floor(first.length / 2) + 1);
  const amounts = local.bestFunded.map((name) => totalRaised(local.lists, name));
  return [
    [
      `Founded since ${since}`,
      shown('creees', 'number'),
      [...founded.values()].filter((year) => year >= since).length,
    ],
    [
      'Survival rates shown (no list has a closure)',
      root.querySelectorAll('[data-answer=actives]').length,
      0,
    ],
    ['Raised funds', shown('financees', 'perimeter'), new Set([...local.bestFunded, ...rounds.keys()]).size],
    ['Median age at the first round', shown('age', 'number'), sum(middle) / (middle.length || 1)],
    ['Rounds at a known age', shown('levees-precoces', 'perimeter', 1), ages.flat().length],
    [
      'Rounds within three years',
      shown('levees-precoces', 'perimeter'),
      ages.flat().filter((age) => age <= 3).length,
    ],
    [
      'Share of the ten best funded, in %',
      shown('concentration', 'number'),
      Math.round((100 * sum(amounts.slice(0, 10))) / sum(amounts)),
    ],
  ];
}
