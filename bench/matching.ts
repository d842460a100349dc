// Precision and recall of names matched to SIREN numbers, and the speed of matching.
// Options: MATCH_UNITS (1000000), MATCH_SIDE (one half of the data only).
import { existsSync, readFileSync } from 'node:fs';
import { parse } from 'csv-parse/sync';
import type { NameQuery } from '#sirene/matching/match-name.rules.ts';
import { matchRows } from '#sirene/matching/match-rows.command.ts';
import { nameForm } from '#sirene/matching/name-form.rules.ts';
import type { LegalUnit } from '#sirene/matching/unit-index.rules.ts';
import { isWithheld, type LabelledQuery, matchingSet } from './matching-sets.ts';

/** Beside this folder, and not always there. */
export const matchingFolder = new URL('../../shared/data/matching/', import.meta.url);
const size = Number(process.env['MATCH_UNITS'] ?? 1_000_000);
const asked = 10_000;
/** MATCH_SIDE=tuning leaves the held-out set unread while the rules are being changed. */
const sides = (['tuning', 'held-out'] as const).filter(
  (side) => side === (process.env['MATCH_SIDE'] ?? side),
);

type Row = Readonly<Record<string, string>>;

/** Names to SIREN: precision, recall and review rate on the development, tuning and held-out sets. */
export async function benchMatchingQuality(say: (line: string) => void): Promise<void> {
  if (!existsSync(new URL('dev.csv', matchingFolder)))
    return say('matching: the development set is not beside this folder');
  const units = rowsOf('register.csv').map(unitOf);
  const development = rowsOf('dev.csv').map((row) => ({
    ...queryOf(row),
    truth: row['true_siren'] ?? '',
    damage: [],
  }));
  const sirens = new Set(development.map((query) => query.truth));
  say(`matching, development set: ${measures(answersTo(units, development))}`);
  for (const side of sides) {
    const sets = Array.from({ length: draws }, (_, draw) => matchingSet(side, units, sirens, draw));
    const byDraw = sets.map(({ register, damaged }) => answersTo(register, damaged));
    const precisions = byDraw.map(precisionOf).sort((a, b) => a - b);
    say(`matching, ${side} set, damaged names, ${draws} draws: ${measures(byDraw.flat())}`);
    say(
      `id., precision of one draw: ${percent(precisions[0] ?? 0, 1)} to ${percent(precisions.at(-1) ?? 0, 1)}`,
    );
    const withheld = byDraw.flat().filter((one) => one.damage.some(isWithheld));
    if (withheld.length > 0) say(`id., kinds absent from the tuning set: ${measures(withheld)}`);
    const second = sets.flatMap(({ register, secondDamaged }) => answersTo(register, secondDamaged));
    say(`matching, ${side} set, second generator, ${draws} draws: ${measures(second)}`);
    for (const { register, real } of sets.slice(0, 1))
      say(`matching, ${side} set, names from other lists: ${measures(answersTo(register, real))}`);
  }
}

/** One draw holds about ten wrong matches, too few to tell 99.3 % from 99.7 %. */
const draws = 10;

interface Answer {
  readonly decision: string;
  readonly damage: readonly string[];
  readonly isNamesake: boolean;
  readonly isPresent: boolean;
  readonly isRight: boolean;
}

function answersTo(units: readonly LegalUnit[], queries: readonly LabelledQuery[]): Answer[] {
  const nameOf = (name: string) => nameForm(name)?.glued ?? '';
  const names = new Map(units.map((unit) => [unit.siren, nameOf(unit.legalName) || null]));
  return matchRows(units, queries, 'fr').map(([, decision, siren], at) => {
    const { truth = '', legalName = '', damage = [] } = queries[at] ?? {};
    const isNamesake = decision === 'match' && siren !== truth && names.get(siren) === nameOf(legalName);
    return {
      decision,
      damage,
      isNamesake,
      isPresent: truth !== '',
      isRight: truth !== '' && siren === truth,
    };
  });
}

function precisionOf(answers: readonly Answer[]): number {
  const accepted = answers.filter((one) => one.decision === 'match');
  return accepted.filter((one) => one.isRight).length / accepted.length;
}

/** "With review" counts a name only when the right unit is the first one proposed. */
function measures(answers: readonly Answer[]): string {
  const count = (holds: (answer: Answer) => boolean) => answers.filter(holds).length;
  const accepted = count((one) => one.decision === 'match');
  const right = count((one) => one.decision === 'match' && one.isRight);
  const namesakes = count((one) => one.isNamesake);
  const present = count((one) => one.isPresent);
  return [
    `${answers.length} names, ${present} present`,
    `precision ${percent(right, accepted)} (${right} of ${accepted}${namesakes > 0 ? `; ${namesakes} of the errors bear the same legal name` : ''})`,
    `recall ${percent(right, present)}`,
    `with review ${percent(
      count((one) => one.isRight),
      present,
    )}`,
    `reviewed ${percent(
      count((one) => one.decision === 'review'),
      answers.length,
    )}`,
    `absent answered none ${percent(
      count((one) => !one.isPresent && one.decision === 'none'),
      answers.length - present,
    )}`,
  ].join(', ');
}

/**
 * The quality measures, then 10,000 queries against one million legal units generated from the real ones (MATCH_UNITS says
 * otherwise). Seconds hold the building of the index, not the reading of files; memory is the whole process.
 */
export async function benchMatching(say: (line: string) => void): Promise<void> {
  await benchMatchingQuality(say);
  if (!existsSync(new URL('dev.csv', matchingFolder))) return;
  const units = rowsOf('register.csv').map(unitOf);
  const queries = rowsOf('dev.csv').map(queryOf);
  const large = [...units, ...generated(units, size - units.length)];
  const many = Array.from({ length: asked }, (_, at) => ({ ...queryAt(queries, at), id: String(at) }));
  const started = performance.now();
  matchRows(large, many, 'fr');
  const seconds = (performance.now() - started) / 1000;
  const peak = process.resourceUsage().maxRSS / 1024 / 1024;
  say(
    `matching, ${asked} queries against ${large.length} legal units: ${seconds.toFixed(1)} s, ${peak.toFixed(2)} GiB at most`,
  );
}

function percent(part: number, whole: number): string {
  return `${((100 * part) / whole).toFixed(2)} %`;
}

export function rowsOf(name: string): Row[] {
  return parse(readFileSync(new URL(name, matchingFolder), 'utf8'), { columns: true, bom: true });
}

export function unitOf(row: Row): LegalUnit {
  const cell = (name: string) => row[name] ?? '';
  return {
    siren: cell('siren'),
    legalName: cell('legal_name'),
    acronym: cell('acronym'),
    tradeNames: cell('trade_names').split(' | ').filter(Boolean),
    commune: cell('commune'),
    postcode: cell('postcode'),
    department: cell('department'),
    region: cell('region'),
    website: cell('website'),
  };
}

function queryOf(row: Row): NameQuery & { id: string } {
  const cell = (name: string) => row[name] ?? '';
  const { id, name, commune, postcode, website, kind } = {
    id: cell('id'),
    name: cell('name'),
    commune: cell('commune'),
    postcode: cell('postcode'),
    website: cell('website'),
    kind: cell('kind'),
  };
  return { id, name, commune, postcode, website, kind };
}

function queryAt(queries: readonly NameQuery[], at: number): NameQuery {
  const query = queries[at % queries.length];
  if (!query) throw new Error('no query');
  return query;
}

/** Units whose names recombine the words of real ones, half of the time with a word nobody bears; the same at each run. */
export function* generated(units: readonly LegalUnit[], wanted: number): Generator<LegalUnit> {
  let seed = 1;
  const next = (below: number) => {
    seed = (Math.imul(seed, 1_103_515_245) + 12_345) & 0x7fffffff;
    return Math.floor((seed / 0x80000000) * below);
  };
  const words = units.flatMap((unit) => unit.legalName.split(/\s+/).filter(Boolean));
  const syllables = [
    'ba',
    'cro',
    'di',
    'fe',
    'gra',
    'la',
    'mo',
    'nu',
    'pi',
    're',
    'so',
    'ta',
    'ver',
    'xi',
    'zo',
  ];
  const coined = () =>
    Array.from({ length: 2 + next(3) }, () => syllables[next(syllables.length)] ?? '').join('');
  const word = () => words[next(words.length)] ?? '';
  for (let made = 0; made < wanted; made += 1) {
    const name =
      [[word(), word()], [coined(), word()], [coined()], [word(), word(), word(), coined()]][next(4)] ?? [];
    const department = String(1 + next(95)).padStart(2, '0');
    const website = next(20) === 0 ? `https://${coined()}.fr` : '';
    yield {
      siren: String(100_000_000 + made),
      legalName: name.join(' '),
      acronym: '',
      tradeNames: [],
      commune: '',
      postcode: `${department}000`,
      department,
      region: '',
      website,
    };
  }
}
