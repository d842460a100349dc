import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { parse } from 'csv-parse/sync';
import type { NameQuery } from '#sirene/matching/match-name.rules.ts';
import type { LegalUnit } from '#sirene/matching/unit-index.rules.ts';
import { type Damage, type Dice, decoration, dice, spellingDamage } from './name-damage.ts';
import { secondDecoration, secondSpellingDamage } from './name-damage-second.ts';

export interface LabelledQuery extends NameQuery {
  readonly id: string;
  /** Empty when the unit is not in the register. */
  readonly truth: string;
  /** Of the unit that was meant, also when it was removed. */
  readonly legalName?: string;
  readonly damage: readonly string[];
}

export interface MatchingSet {
  readonly register: readonly LegalUnit[];
  /** Legal names with generated damage. */
  readonly damaged: readonly LabelledQuery[];
  /** The same names with this side's half of the second generator's kinds, and sometimes a neighbouring postcode. */
  readonly secondDamaged: readonly LabelledQuery[];
  /** Names that other public lists give the same units, untouched. */
  readonly real: readonly LabelledQuery[];
}

const hash = (text: string) => createHash('sha256').update(text).digest().readUInt32BE(0);

/** The kinds that the matcher is required to handle; the others are split between the two sets. */
const requiredKinds = 'typo scan invisible mojibake cut mark note listNumber quotes legalForm town'.split(
  ' ',
);

/** A third of the other kinds, drawn by hash, appear in the held-out set only. */
export function isWithheld(kind: string): boolean {
  return kind !== 'acronym' && !requiredKinds.includes(kind) && hash(`withheld ${kind}`) % 3 === 0;
}

/** The second generator's kinds are sorted by hash and dealt in turn, so the two sides share none. */
function halfOf(all: Readonly<Record<string, Damage>>, side: 'tuning' | 'held-out'): Kinds {
  return Object.entries(all)
    .sort(([a], [b]) => hash(`half ${a}`) - hash(`half ${b}`))
    .filter((_, at) => at % 2 === (side === 'tuning' ? 0 : 1));
}

/** One postcode in five becomes another of the same department. */
function withNearbyPostcode<Query extends NameQuery>(query: Query, random: Dice): Query {
  if (query.postcode === '' || random.below(5) > 0) return query;
  return { ...query, postcode: `${query.postcode.slice(0, 2)}${1 + random.below(8)}00` };
}

/**
 * Splits the units in two by a hash of their SIREN; those that the development set asks for are never held out.
 * Three in ten of a set's units are removed from its register, so that their names have no right answer.
 * Each `draw` removes other units and damages the names in other ways.
 */
export function matchingSet(
  side: 'tuning' | 'held-out',
  units: readonly LegalUnit[],
  developmentSirens: ReadonlySet<string>,
  draw = 0,
): MatchingSet {
  const isHeldOut = (siren: string) => !developmentSirens.has(siren) && hash(`side ${siren}`) % 3 > 0;
  const own = units.filter(
    (unit) => unit.legalName !== '' && isHeldOut(unit.siren) === (side === 'held-out'),
  );
  const removed = new Set(
    own.map((unit) => unit.siren).filter((siren) => hash(`absent${draw || ''} ${siren}`) % 10 < 3),
  );
  const truthOf = (siren: string) => (removed.has(siren) ? '' : siren);
  const random = dice((side === 'tuning' ? 16 : 20_270_101) + draw * 7919);
  const kinds = (all: Readonly<Record<string, Damage>>) =>
    Object.entries(all).filter(([kind]) => side === 'held-out' || !isWithheld(kind));
  const [spellings, decorations] = [kinds(spellingDamage), kinds(decoration)];
  const bySiren = new Map(own.map((unit) => [unit.siren, unit]));
  const [secondSpellings, secondDecorations] = [
    halfOf(secondSpellingDamage, side),
    halfOf(secondDecoration, side),
  ];
  const labelled = (unit: LegalUnit, query: Omit<LabelledQuery, 'id' | 'truth'>): LabelledQuery => ({
    ...query,
    id: unit.siren,
    legalName: unit.legalName,
    truth: truthOf(unit.siren),
  });
  return {
    register: units.filter((unit) => !removed.has(unit.siren)),
    damaged: own.map((unit) => labelled(unit, damagedQuery(unit, spellings, decorations, random))),
    secondDamaged: own.map((unit) =>
      labelled(
        unit,
        withNearbyPostcode(damagedQuery(unit, secondSpellings, secondDecorations, random), random),
      ),
    ),
    real: realNames()
      .filter(([siren, name]) => bySiren.has(siren) && bySiren.get(siren)?.legalName !== name)
      .map(([siren, name], at) => ({ ...blank, id: String(at), name, truth: truthOf(siren), damage: [] })),
  };
}

const blank = { commune: '', postcode: '', website: '', kind: '' };

type Kinds = readonly (readonly [string, Damage])[];

/** Of ten names, four are decorated once, one twice, two misspelt and three both. A quarter have a place, a tenth a website. */
function damagedQuery(unit: LegalUnit, spellings: Kinds, decorations: Kinds, random: Dice) {
  if (unit.acronym !== '' && unit.department !== '' && random.below(4) === 0) {
    const name = random.pick([unit.acronym, [...unit.acronym.replace(/\W/g, '')].join('.')]);
    return { ...blank, name, postcode: unit.department, damage: ['acronym'] };
  }
  const lower = unit.legalName.toLowerCase();
  let name = random.pick([
    unit.legalName,
    lower,
    lower.replace(/(?<!\p{L})\p{L}/gu, (one) => one.toUpperCase()),
  ]);
  const draw = random.below(10);
  const steps = [
    draw >= 5 ? [spellings] : [],
    draw < 5 || draw >= 7 ? [decorations] : [],
    draw === 4 ? [decorations] : [],
  ];
  const damage: string[] = [];
  for (const kinds of steps.flat()) {
    const before = name;
    for (let tries = 0; tries < 10 && name === before; tries += 1) {
      const [kind, apply] = random.pick(kinds);
      name = apply(before, random);
      if (name !== before) damage.push(kind);
    }
  }
  const postcode = random.below(4) === 0 ? unit.postcode || unit.department : '';
  return { ...blank, name, postcode, website: random.below(10) === 0 ? unit.website : '', damage };
}

const sources = [
  ['esr_etablissements/fr-cpesr-siren.csv', ';', 'siren', ['Etablissement']],
  [
    'esr_etablissements/fr-esr-principaux-etablissements_2022.csv',
    ';',
    'siren',
    ['Libellé', 'nom_court', 'uo_lib_officiel'],
  ],
  [
    'ilab_laureats/ilab_laureats_sans_donnees_personnelles.csv',
    ',',
    'N° SIREN',
    ['Libellé entreprise', 'Projet'],
  ],
] as const;

/** Pairs of a SIREN and a name, each once. The name of an i-Lab project often shares no word with its company's. */
function realNames(): (readonly [string, string])[] {
  const pairs = new Map<string, readonly [string, string]>();
  for (const [file, delimiter, sirenColumn, nameColumns] of sources) {
    const text = readFileSync(new URL(`../../shared/data/${file}`, import.meta.url), 'utf8');
    const rows: Record<string, string>[] = parse(text, { columns: true, bom: true, delimiter });
    for (const row of rows)
      for (const column of nameColumns) {
        const [siren, name] = [row[sirenColumn] ?? '', row[column]?.trim() ?? ''];
        if (name !== '') pairs.set(`${siren} ${name}`, [siren, name]);
      }
  }
  return [...pairs.values()];
}
