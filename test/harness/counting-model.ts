// Who counts in a territory, written again without Totem's code, and random organisations to try it on.
import * as fc from 'fast-check';

export const perimeterCode = '200040715';
export const townsInside = ['Grenoble', 'Meylan', 'Eybens'];
export const townsOutside = ['Lyon', 'Courbevoie'];

export interface Staff {
  year: number;
  low: number;
  /** Equal to `low` for an exact figure. */
  high: number;
  isHidden?: boolean;
}

export interface Organisation {
  name: string;
  kind: string;
  town: string;
  choice: string;
  founded: string;
  closed: string;
  staff: Staff[];
  localJobs: Staff[];
  rounds: { year: number; millions: number; isHidden?: boolean }[];
}

const shown = <Figure extends { year: number; isHidden?: boolean }>(figures: Figure[]) =>
  figures.filter((one) => !one.isHidden).sort((a, b) => a.year - b.year);

/** The last figure, or the last exact one if the last is a bracket that holds it. */
function lastStaff(figures: Staff[], year: number): number | null {
  const known = shown(figures).filter((one) => one.year <= year);
  const last = known.at(-1);
  if (!last) return null;
  const exact = known.findLast((one) => one.low === one.high);
  return exact && exact.low >= last.low && exact.low <= last.high ? exact.low : last.low;
}

export function isLocalCompany({ kind, choice, town }: Organisation): boolean {
  if (kind === 'academic' || choice === 'no') return false;
  if (choice === 'whole' || choice === 'local_site') return true;
  return town === '' ? choice !== 'by_town' : townsInside.includes(town);
}

export function isActive({ founded, closed }: Organisation, year: number): boolean {
  return Number(founded) <= year && (closed === '' || Number(closed) > year);
}

export function jobsOf(one: Organisation, year: number): number | null {
  const isLarge = one.kind === 'large_company' || shown(one.staff)[0]?.low >= 500;
  const isWhole = one.choice === 'whole' || (one.choice !== 'local_site' && !isLarge);
  return lastStaff(one.localJobs, year) ?? (isWhole ? lastStaff(one.staff, year) : null);
}

const sum = (values: number[]) => (values.length === 0 ? null : values.reduce((a, b) => a + b));

export function expectedFigures(organisations: Organisation[], year: number) {
  const local = organisations.filter(isLocalCompany);
  const active = local.filter((one) => isActive(one, year));
  const rounds = local.filter((one) => one.choice !== 'local_site').flatMap((one) => shown(one.rounds));
  return {
    companies: active.length,
    jobs: sum(active.flatMap((one) => jobsOf(one, year) ?? [])),
    millions: sum(rounds.filter((one) => one.year === year).map((one) => one.millions)),
  };
}

const year = fc.integer({ min: 2023, max: 2026 });
const isHidden = fc.constantFrom(false, false, false, true);
const exact = fc
  .record({ year, low: fc.constantFrom(3, 14, 27, 46, 135, 499, 500, 6000), isHidden })
  .map((one) => ({ ...one, high: one.low }));
const bracket = fc
  .tuple(year, fc.constantFrom([10, 19], [11, 50], [501, 1000]))
  .map(([of, [low, high]]) => ({ year: of, low, high }));
const eachYearOnce = <One extends { year: number }>(one: fc.Arbitrary<One>, maxLength: number) =>
  fc.uniqueArray(one, { selector: (each) => each.year, maxLength });

export const anyTown = fc.constantFrom(...townsInside, ...townsInside, ...townsOutside, '');
export const anyChoice = fc.constantFrom('', '', '', '', 'whole', 'local_site', 'no', 'by_town');

/** With neither a choice nor local jobs, which the team gives afterwards. */
export function someOrganisations(count: number): fc.Arbitrary<Organisation[]> {
  const one = fc.record({
    kind: fc.constantFrom('startup', 'startup', 'startup', 'sme', 'sme', 'large_company', 'academic'),
    town: anyTown,
    founded: fc.constantFrom('', '2010', '2020', '2024', '2025', '2026', '2026'),
    closed: fc.constantFrom('', '', '', '', '', '', '', '', '2024', '2025', '2026'),
    staff: eachYearOnce(fc.oneof(exact, exact, bracket), 3),
    rounds: eachYearOnce(fc.record({ year, millions: fc.integer({ min: 1, max: 30 }), isHidden }), 2),
  });
  return fc
    .array(
      one.filter(({ founded, closed }) => closed === '' || founded <= closed),
      { minLength: count, maxLength: count },
    )
    .map((all) => all.map((each, rank) => ({ ...each, name: nameOf(rank), choice: '', localJobs: [] })));
}

/** Unlike enough not to be taken for duplicates. */
export function nameOf(rank: number): string {
  const starts = ['Arve', 'Belca', 'Cimo', 'Dorsa', 'Eltra', 'Fasto', 'Grave'];
  return starts[rank % 7] + ['lune', 'drix', 'ranat', 'mecko', 'phys'][Math.floor(rank / 7)];
}

/** One company listed twice. Only the first profile has figures, so merging them removes a company and nothing else. */
export function listedTwice(): [Organisation, Organisation] {
  const shared = { kind: 'sme', town: 'Grenoble', choice: '', founded: '', closed: '' };
  return [
    { ...shared, name: 'Bolide', staff: [{ year: 2025, low: 170, high: 170 }], localJobs: [], rounds: [] },
    { ...shared, name: 'Zolide', staff: [], localJobs: [], rounds: [] },
  ];
}
