import type { NafCode } from '../core/naf.rules.ts';
import { naturalPersonForm } from '../stock/rows.rules.ts';

/** A file of the reference, as it is cited. */
export interface Edition {
  readonly title: string;
  /** The day of what it says, YYYY-MM-DD. */
  readonly publishedOn: string;
}

/** A legal unit as the reference keeps it; null is not known, or masked at the source. */
export interface Unit {
  readonly siren: string;
  readonly legalName: string | null;
  readonly acronym: string | null;
  readonly usualNames: readonly string[];
  readonly legalForm: string | null;
  readonly naf: NafCode | null;
  /** The code in NAF 2025 that INSEE gives beside the other. */
  readonly naf2025: string | null;
  readonly sizeBand: string | null;
  readonly createdOn: string | null;
  readonly state: 'active' | 'ceased' | null;
  readonly ceasedOn: string | null;
  readonly diffusion: 'full' | 'partial' | null;
  readonly edition: Edition;
  /** The head office first, then those that are open. */
  readonly establishments: readonly Establishment[];
}

export interface Establishment {
  readonly siret: string;
  readonly role: 'head' | 'secondary' | null;
  readonly state: 'active' | 'closed' | null;
  readonly tradeName: string | null;
  readonly signs: readonly string[];
  readonly address: string | null;
  readonly postcode: string | null;
  readonly commune: string | null;
  readonly communeCode: string | null;
  readonly naf: NafCode | null;
  readonly naf2025: string | null;
  readonly createdOn: string | null;
  readonly closedOn: string | null;
  readonly diffusion: 'full' | 'partial' | null;
  readonly edition: Edition;
}

/**
 * What stands where a value may not be shown (statut de diffusion, art. A123-96 code de commerce; the rules of the
 * recherche-entreprises API, read in its code): not a name, not an unknown.
 */
export const masked = '[NON-DIFFUSIBLE]';

/**
 * A unit as it may be shown, wherever it is: page, file, search. With partial diffusion, the acronym and the address of every
 * establishment are masked, and the town stays; of a person in their own name, every name too. With full diffusion, an
 * establishment of partial diffusion has its address masked, and its signs when it is a person’s. A status that is not
 * known is read as partial: what should not have been shown cannot be taken back.
 */
export function shownUnit(unit: Unit): Unit {
  const whole = unit.diffusion === 'full';
  const names = whole || !mayBePerson(unit);
  return {
    ...unit,
    legalName: names ? unit.legalName : masked,
    usualNames: names ? unit.usualNames : [masked],
    acronym: whole ? unit.acronym : masked,
    establishments: unit.establishments.map((one) => shownEstablishment(unit, one)),
  };
}

function shownEstablishment(unit: Unit, one: Establishment): Establishment {
  if (unit.diffusion === 'full' && one.diffusion === 'full') return one;
  const signs = mayBePerson(unit) ? { tradeName: masked, signs: [masked] } : {};
  return { ...one, ...signs, address: masked, postcode: masked };
}

/** Whether this establishment may stand on a map, or be found around a point: it and its unit are of full diffusion. */
export function isPlaceable(unit: Pick<Unit, 'diffusion'>, one: Pick<Establishment, 'diffusion'>): boolean {
  return unit.diffusion === 'full' && one.diffusion === 'full';
}

/** A person in their own name, or nobody says what it is. */
export function mayBePerson(unit: Pick<Unit, 'legalForm'>): boolean {
  return unit.legalForm === null || unit.legalForm === naturalPersonForm;
}

/** A legal unit in one row, as it may be told to anybody; null is not known, or masked. */
export interface TellableUnit {
  readonly siren: string;
  readonly legalName: string | null;
  readonly acronym: string | null;
  /** Usual names, trade names and signs, each once. */
  readonly names: readonly string[];
  readonly legalForm: string | null;
  readonly naf: string | null;
  readonly nafNomenclature: string | null;
  readonly state: 'active' | 'ceased' | null;
  readonly createdOn: string | null;
  readonly ceasedOn: string | null;
  readonly diffusion: 'full' | 'partial' | null;
  /** Of the head office. */
  readonly siret: string | null;
  readonly address: string | null;
  readonly postcode: string | null;
  readonly commune: string | null;
  readonly communeCode: string | null;
}

/**
 * What the programs of others are told of a unit: what a page shows of it (`shownUnit`), and nobody in their own name, nor a
 * unit that may be one. What is masked is not told.
 */
export function asMayBeTold(unit: Unit): TellableUnit | null {
  if (unit.legalForm === '1000' || (mayBePerson(unit) && unit.diffusion !== 'full')) return null;
  const shown = shownUnit(unit);
  const head = shown.establishments.find((one) => one.role === 'head') ?? null;
  const names = [
    ...shown.usualNames,
    ...shown.establishments.flatMap((one) => [
      ...one.signs,
      ...(one.tradeName === null ? [] : [one.tradeName]),
    ]),
  ];
  return {
    siren: shown.siren,
    legalName: told(shown.legalName),
    acronym: told(shown.acronym),
    names: [...new Set(names.filter((name) => name !== masked))],
    legalForm: shown.legalForm,
    naf: shown.naf?.code ?? null,
    nafNomenclature: shown.naf?.nomenclature ?? null,
    state: shown.state,
    createdOn: shown.createdOn,
    ceasedOn: shown.ceasedOn,
    diffusion: shown.diffusion,
    siret: head?.siret ?? null,
    address: told(head?.address ?? null),
    postcode: told(head?.postcode ?? null),
    commune: told(head?.commune ?? null),
    communeCode: head?.communeCode ?? null,
  };
}

function told(value: string | null): string | null {
  return value === masked ? null : value;
}

/** The files that what is shown comes from, each once. */
export function editionsOf(units: readonly Unit[]): readonly Edition[] {
  const all = units.flatMap((unit) => [unit.edition, ...unit.establishments.map((one) => one.edition)]);
  return [...new Map(all.map((one) => [`${one.title} ${one.publishedOn}`, one])).values()];
}
