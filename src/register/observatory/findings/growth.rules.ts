// The jobs of the same companies at two dates.
import { formatShare } from '#kit/base/numbers.ts';
import { exactValue } from '#kit/blocks/value.ts';
import {
  type Counted,
  directoryNote,
  joinCaveats,
  largestPartCaveat,
  numberText,
} from './directory.rules.ts';
import { type Finding, inBoth } from './model/finding.rules.ts';

/** A company's exact jobs, by year. */
export type JobsByYear = ReadonlyMap<number, number>;

const companiesMin = 5;
const spanMax = 5;

/**
 * The years are chosen by what is known, never by the result: the latest end, then the earliest start, among the pairs that
 * compare at least half as many companies as the best one.
 */
function comparedYears(companies: readonly JobsByYear[]): [number, number] | null {
  const pairs = new Map<string, { first: number; last: number; count: number }>();
  for (const jobs of companies)
    for (const last of jobs.keys())
      for (let first = last - spanMax; first < last; first += 1) {
        if (!jobs.has(first)) continue;
        const key = `${first} ${last}`;
        pairs.set(key, { first, last, count: (pairs.get(key)?.count ?? 0) + 1 });
      }
  const least = Math.max(companiesMin, ...[...pairs.values()].map(({ count }) => count / 2));
  const [pair] = [...pairs.values()]
    .filter(({ count }) => count >= least)
    .sort((a, b) => b.last - a.last || a.first - b.first);
  return pair ? [pair.first, pair.last] : null;
}

export function growthFinding(companies: readonly JobsByYear[], counted: Counted): Finding[] {
  const years = comparedYears(companies);
  if (!years) return [];
  const [first, last] = years;
  const same = companies.filter((one) => one.has(first) && one.has(last));
  const jobsIn = (year: number): number[] => same.map((one) => one.get(year) ?? 0);
  const total = (year: number): number => jobsIn(year).reduce((sum, jobs) => sum + jobs, 0);
  const percent = Math.round((100 * (total(last) - total(first))) / total(first));
  if (!Number.isFinite(percent) || percent < 1) return [];
  const [count, all] = [numberText(same.length), numberText(companies.length)];
  const gains = same.map((one) => (one.get(last) ?? 0) - (one.get(first) ?? 0));
  const drawn = Array.from({ length: last - first + 1 }, (_, at) => first + at).filter((year) =>
    same.every((one) => one.has(year)),
  );
  return [
    {
      key: 'growth-jobs',
      kind: 'growth',
      sentence: {
        fr: 'L’emploi de {count} entreprises suivies a augmenté de {rate} entre {first} et {last}',
        en: 'Jobs at the same {count} companies grew by {rate} between {first} and {last}',
      },
      values: {
        count,
        rate: inBoth((lang) => formatShare(100 * percent, lang)),
        first: inBoth(() => String(first)),
        last: inBoth(() => String(last)),
        before: numberText(total(first)),
        after: numberText(total(last)),
        gain: numberText(total(last) - total(first)),
      },
      claim: `${first} ${last} ${Math.floor(percent / 10)}`,
      caption: {
        fr: `Emplois des mêmes ${count.fr} entreprises, sur les ${all.fr} ${counted.only === 'fictitious' ? 'fictives ' : ''}du territoire`,
        en: `Jobs at the same ${count.en} companies, out of the territory’s ${all.en}${counted.only === 'fictitious' ? ' fictitious ones' : ''}`,
      },
      picture: {
        kind: 'columns',
        items: drawn.map((year) => ({
          label: inBoth(() => String(year)),
          value: exactValue(total(year), 'number'),
          isHighlighted: year === last,
        })),
      },
      caveat: joinCaveats(
        largestPartCaveat(gains, { fr: 'de la hausse', en: 'the increase' }),
        largestPartCaveat(jobsIn(last), { fr: 'de ces emplois', en: 'these jobs' }),
        { fr: 'Les entreprises fermées ne sont pas comptées.', en: 'Companies that closed are not counted.' },
      ),
      note: directoryNote(counted, {
        fr: 'Entreprises en activité dont l’effectif exact est public pour les deux années. Un grand employeur ne compte que pour ses emplois locaux.',
        en: 'Active companies whose exact headcount is public for both years. A large employer counts only for its local jobs.',
      }),
      isPublishable: true,
      strength: 30 + Math.round((30 * same.length) / companies.length),
    },
  ];
}
