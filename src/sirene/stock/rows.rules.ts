import { isSiren, isSiret } from '#kit/base/siren.ts';
import { foldDistrict } from '../core/districts.rules.ts';
import { nameTerms } from '../core/fold-name.rules.ts';
import {
  cellsWrong,
  diffusionLetters,
  type EditionRead,
  RowCells,
  type StockHeader,
  type StockReader,
  type StockRow,
  sirenReader,
  siretReader,
} from './columns.rules.ts';
import { SeenNumbers } from './seen-numbers.rules.ts';

/** The legal form of a person in their own name (INSEE, catégories juridiques, level III). */
export const naturalPersonForm = '1000';

/** A list that is not INSEE’s own may say the level I or II alone (« 5 », a commercial company); never that of sole traders. */
const anyLevel = /^(?:[02-9]|[2-9]\d|\d{4})$/;

const unitFields = [
  'siren',
  'legal_name',
  'acronym',
  'usual_names',
  'legal_form',
  'naf',
  'naf_nomenclature',
  'naf_2025',
  'size_band',
  'created_on',
  'state',
  'ceased_on',
  'diffusion',
  'head_nic',
  'edition_id',
  'words',
] as const;

/** The place of each value, in INSEE’s StockUniteLegale or in the simple list, which has fewer. */
function unitPlacesOf({ shape, isCombined, at }: StockHeader) {
  const simple = shape === 'register';
  return {
    siren: at('siren'),
    legalName: at(simple ? 'legal_name' : 'denominationUniteLegale'),
    acronym: at(simple ? 'acronym' : 'sigleUniteLegale'),
    legalForm: at(simple ? 'legal_form' : 'categorieJuridiqueUniteLegale'),
    naf: at(simple ? 'naf' : 'activitePrincipaleUniteLegale'),
    created: at(simple ? 'created' : 'dateCreationUniteLegale'),
    closed: at('closed'),
    tradeNames: at('trade_names'),
    usualNames: [
      at('denominationUsuelle1UniteLegale'),
      at('denominationUsuelle2UniteLegale'),
      at('denominationUsuelle3UniteLegale'),
    ],
    nomenclature: at('nomenclatureActivitePrincipaleUniteLegale'),
    naf2025: at('activitePrincipaleNAF25UniteLegale'),
    size: at('trancheEffectifsUniteLegale'),
    state: at('etatAdministratifUniteLegale'),
    began: at(isCombined ? 'dateDebutUniteLegale' : 'dateDebut'),
    diffusion: at('statutDiffusionUniteLegale'),
    headNic: at('nicSiegeUniteLegale'),
  };
}
type Places = ReturnType<typeof unitPlacesOf>;

/**
 * Reads the rows of StockUniteLegale, or of the simple list. A person in their own name is left out, before anything else
 * is looked at, unless the edition says why they are kept; their name never is (register.md § 6, decision 0019).
 */
export function unitReader(header: StockHeader, edition: EditionRead): StockReader {
  const at = unitPlacesOf(header);
  const row = new RowCells(header);
  const sirenOf = sirenReader(header);
  const isSimple = header.shape === 'register';
  const given = header.isCombined ? new SeenNumbers() : null;
  return { columns: unitFields, read: (cells) => readUnit(row.turnTo(cells), cells.length) };

  function readUnit(row: RowCells, length: number): StockRow {
    const person = row.digits(at.legalForm, 4) === naturalPersonForm;
    if (person && edition.personsReason === null) return { fate: 'aside', reason: 'NATURAL_PERSON' };
    if (length !== header.columns.length) return { fate: 'refused', faults: [cellsWrong] };
    const naf = row.naf(at.naf, at.nomenclature);
    const names = person ? noName : namesOf(row, at);
    const life = lifeOf(row, at, header);
    const diffusion = row.letter(at.diffusion, diffusionLetters, 'DIFFUSION_WRONG');
    const siren = sirenOf(row);
    const cells = [
      row.key(at.siren, siren, isSiren, 'SIREN_WRONG'),
      names.legal,
      names.acronym,
      names.usual,
      row.shaped(
        at.legalForm,
        isSimple ? 0 : 4,
        isSimple ? anyLevel : /^(?:0000|[1-9]\d{3})$/,
        'LEGAL_FORM_WRONG',
      ),
      naf === null ? null : naf.code,
      naf === null ? null : naf.nomenclature,
      row.naf2025(at.naf2025),
      row.shaped(at.size, 2, /^(?:NN|\d\d)$/, 'SIZE_WRONG'),
      row.day(at.created),
      life.state,
      life.ceasedOn,
      diffusion,
      row.shaped(at.headNic, 5, /^\d{5}$/, 'NIC_WRONG'),
      edition.id,
      // What may not be shown must not be found either.
      nameTerms(names.legal, diffusion === 'full' ? names.acronym : null, names.usual),
    ];
    if (row.faults.length > 0) return { fate: 'refused', faults: row.faults };
    return given?.add(siren ?? '') === false
      ? { fate: 'aside', reason: 'UNIT_REPEATED' }
      : { fate: 'kept', cells };
  }
}

interface UnitNames {
  readonly legal: string | null;
  readonly acronym: string | null;
  readonly usual: readonly string[];
}
const noName: UnitNames = { legal: null, acronym: null, usual: [] };

function namesOf(row: RowCells, at: Places): UnitNames {
  const trade = row.text(at.tradeNames);
  const usual = row.texts(at.usualNames);
  if (trade !== null) for (const name of trade.split('|')) if (name.trim() !== '') usual.push(name.trim());
  return { legal: row.text(at.legalName), acronym: row.text(at.acronym), usual };
}

/**
 * Active or ceased, and since when: a ceased unit’s current period begins on the day it ceased (INSEE, description of
 * StockUniteLegale, dateDebut). The simple list says a day of closure and nothing of those that are open.
 */
function lifeOf(row: RowCells, at: Places, { shape }: StockHeader) {
  if (shape === 'register') {
    const closed = row.day(at.closed);
    return { state: closed === null ? null : 'ceased', ceasedOn: closed };
  }
  const state = row.letter(at.state, unitStates, 'STATE_WRONG');
  return { state, ceasedOn: state === 'ceased' ? row.day(at.began) : null };
}

const unitStates = new Map(
  Object.entries({ A: 'active', C: 'ceased', ACTIVE: 'active', CESSÉE: 'ceased' } as const),
);

const establishmentFields = [
  'siret',
  'role',
  'state',
  'trade_name',
  'signs',
  'address',
  'postcode',
  'commune',
  'commune_code',
  'naf',
  'naf_nomenclature',
  'naf_2025',
  'created_on',
  'closed_on',
  'diffusion',
  'edition_id',
  'words',
] as const;

function establishmentPlacesOf({ at }: StockHeader) {
  return {
    siret: at('siret'),
    head: at('etablissementSiege'),
    state: at('etatAdministratifEtablissement'),
    tradeName: at('denominationUsuelleEtablissement'),
    signs: [at('enseigne1Etablissement'), at('enseigne2Etablissement'), at('enseigne3Etablissement')],
    complement: at('complementAdresseEtablissement'),
    street: [
      at('numeroVoieEtablissement'),
      at('indiceRepetitionEtablissement'),
      at('typeVoieEtablissement'),
      at('libelleVoieEtablissement'),
    ],
    postcode: at('codePostalEtablissement'),
    commune: at('libelleCommuneEtablissement'),
    communeAbroad: at('libelleCommuneEtrangerEtablissement'),
    communeCode: at('codeCommuneEtablissement'),
    naf: at('activitePrincipaleEtablissement'),
    nomenclature: at('nomenclatureActivitePrincipaleEtablissement'),
    naf2025: at('activitePrincipaleNAF25Etablissement'),
    created: at('dateCreationEtablissement'),
    began: at('dateDebut'),
    diffusion: at('statutDiffusionEtablissement'),
  };
}

/** Reads the rows of INSEE’s StockEtablissement. Whose unit is not kept is not kept either: the database alone knows. */
export function establishmentReader(header: StockHeader, edition: EditionRead): StockReader {
  const at = establishmentPlacesOf(header);
  const row = new RowCells(header);
  const siretOf = siretReader(header);
  return { columns: establishmentFields, read: (cells) => readRow(row.turnTo(cells), cells.length) };

  function readRow(row: RowCells, length: number): StockRow {
    if (length !== header.columns.length) return { fate: 'refused', faults: [cellsWrong] };
    const state = row.letter(at.state, establishmentStates, 'STATE_WRONG');
    const tradeName = row.text(at.tradeName);
    const signs = row.texts(at.signs);
    const naf = row.naf(at.naf, at.nomenclature);
    const siret = row.key(at.siret, siretOf(row), isSiret, 'SIRET_WRONG');
    const isHead = row.flag(at.head);
    const cells = [
      siret,
      isHead === null ? null : isHead ? 'head' : 'secondary',
      state,
      tradeName,
      signs,
      addressOf(row, row.text(at.complement), at.street),
      // A postcode abroad may have four digits.
      row.code(at.communeAbroad) === null ? row.digits(at.postcode, 5) : row.text(at.postcode),
      row.text(at.commune) ?? row.text(at.communeAbroad),
      foldDistrict(row.shaped(at.communeCode, 5, /^(?:(?!00)\d{5}|2[AB]\d{3})$/, 'COMMUNE_WRONG')),
      naf === null ? null : naf.code,
      naf === null ? null : naf.nomenclature,
      row.naf2025(at.naf2025),
      row.day(at.created),
      // The current period of a closed establishment begins on the day it closed.
      state === 'closed' ? row.day(at.began) : null,
      row.letter(at.diffusion, diffusionLetters, 'DIFFUSION_WRONG'),
      edition.id,
      nameTerms(tradeName, null, signs),
    ];
    return row.faults.length > 0 ? { fate: 'refused', faults: row.faults } : { fate: 'kept', cells };
  }
}

const establishmentStates = new Map(
  Object.entries({ A: 'active', F: 'closed', ACTIF: 'active', FERMÉ: 'closed' } as const),
);

/** « 3 BIS RUE DE LA PAIX », with what completes it before; null when nothing of it is known. */
function addressOf(row: RowCells, complement: string | null, places: readonly number[]): string | null {
  const street = row
    .texts(places)
    .join(' ')
    .replace(/^(\d+)\.0(?= |$)/, '$1');
  if (complement === null) return street === '' ? null : street;
  return street === '' ? complement : `${complement}, ${street}`;
}

/** How the rows of this file are read. */
export function readerOf(header: StockHeader, edition: EditionRead): StockReader {
  return header.kind === 'establishments'
    ? establishmentReader(header, edition)
    : unitReader(header, edition);
}
