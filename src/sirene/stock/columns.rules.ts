import { parseBoolean } from '#kit/base/boolean.ts';
import { identifierDigits } from '#kit/base/siren.ts';
import { type DateOrder, parseDate, parseDayNumber } from '#kit/dates/parse-date.ts';
import { isPartialDate } from '#kit/dates/partial-date.ts';
import { type NafCode, readNaf, readNomenclature } from '../core/naf.rules.ts';

export type StockKind = 'legal_units' | 'establishments';

/** Every column that is read, under INSEE’s own names, then those of the simple list; all others are left. */
export const stockColumns = [
  'siren',
  'siret',
  'nic',
  'nicSiegeUniteLegale',
  'denominationUniteLegale',
  'sigleUniteLegale',
  'denominationUsuelle1UniteLegale',
  'denominationUsuelle2UniteLegale',
  'denominationUsuelle3UniteLegale',
  'categorieJuridiqueUniteLegale',
  'activitePrincipaleUniteLegale',
  'nomenclatureActivitePrincipaleUniteLegale',
  'activitePrincipaleNAF25UniteLegale',
  'trancheEffectifsUniteLegale',
  'dateCreationUniteLegale',
  'dateDebut',
  'dateDebutUniteLegale',
  'dateFin',
  'etatAdministratifUniteLegale',
  'statutDiffusionUniteLegale',
  'etablissementSiege',
  'etatAdministratifEtablissement',
  'denominationUsuelleEtablissement',
  'enseigne1Etablissement',
  'enseigne2Etablissement',
  'enseigne3Etablissement',
  'complementAdresseEtablissement',
  'numeroVoieEtablissement',
  'indiceRepetitionEtablissement',
  'typeVoieEtablissement',
  'libelleVoieEtablissement',
  'codePostalEtablissement',
  'libelleCommuneEtablissement',
  'libelleCommuneEtrangerEtablissement',
  'codeCommuneEtablissement',
  'activitePrincipaleEtablissement',
  'nomenclatureActivitePrincipaleEtablissement',
  'activitePrincipaleNAF25Etablissement',
  'dateCreationEtablissement',
  'statutDiffusionEtablissement',
  'legal_name',
  'acronym',
  'trade_names',
  'naf',
  'legal_form',
  'created',
  'closed',
] as const;
export type StockColumn = (typeof stockColumns)[number];

export const dateColumns = stockColumns.filter((column) => /^(?:date|created|closed)/.test(column));

/** Which file this is: INSEE’s two stock files, or the simple list that `register match` also takes. */
export type StockShape = StockKind | 'register';

export interface StockHeader {
  readonly shape: StockShape;
  readonly kind: StockKind;
  /** Each row holds an establishment and its legal unit, as in local extracts. */
  readonly isCombined: boolean;
  readonly columns: readonly string[];
  /** How 03/04/2012 is read; without it, such a date is refused. */
  readonly dateOrder?: DateOrder;
  /** The place of a column, -1 when the file has none of that name. */
  readonly at: (column: StockColumn) => number;
}

/** What a file must have to be one of them, the closest first when it is none. */
const needed: readonly { readonly shape: StockShape; readonly columns: readonly StockColumn[] }[] = [
  { shape: 'establishments', columns: ['siret', 'etatAdministratifEtablissement'] },
  { shape: 'legal_units', columns: ['siren', 'denominationUniteLegale'] },
  { shape: 'register', columns: ['siren', 'legal_name'] },
];

const keyOf = (heading: string) => heading.toLowerCase().replace(/[^a-z0-9]/g, '');
const columnsByKey = new Map<string, StockColumn>([
  ...stockColumns.map((column) => [keyOf(column), column] as const),
  ['activiteprincipalenaf2025unitelegale', 'activitePrincipaleNAF25UniteLegale'],
  ['activiteprincipalenaf2025etablissement', 'activitePrincipaleNAF25Etablissement'],
]);

/** The column that a heading names, whatever its case and spacing. */
export function stockColumnOf(heading: string): StockColumn | null {
  return columnsByKey.get(keyOf(heading)) ?? null;
}

/**
 * The header says which file it is; else what it lacks to be each of them. A file of establishments that also has the
 * columns of their units is read as the kind that is `wanted`.
 */
export function readHeader(
  cells: readonly string[],
  wanted: StockKind = 'establishments',
): { readonly ok: true; readonly value: StockHeader } | { readonly ok: false; readonly lacking: string[] } {
  const columns = cells.map((cell) => cell.trim());
  const places = new Map(columns.map((column, place) => [stockColumnOf(column), place]));
  const shapes = needed.filter((one) => one.columns.every((column) => places.has(column)));
  const found = shapes.find((one) => one.shape === wanted) ?? shapes[0];
  if (!found) return { ok: false, lacking: needed.map((one) => one.columns.join(', ')) };
  return {
    ok: true,
    value: {
      shape: found.shape,
      kind: found.shape === 'establishments' ? 'establishments' : 'legal_units',
      isCombined: shapes[0]?.shape === 'establishments' && shapes[1]?.shape === 'legal_units',
      columns,
      at: (column) => places.get(column) ?? -1,
    },
  };
}

/** Why a row is refused; `column` is the one that holds what is wrong. */
export interface StockFault {
  readonly code:
    | 'SIREN_WRONG'
    | 'SIRET_WRONG'
    | 'DATE_WRONG'
    | 'STATE_WRONG'
    | 'DIFFUSION_WRONG'
    | 'LEGAL_FORM_WRONG'
    | 'SIZE_WRONG'
    | 'NAF_WRONG'
    | 'NIC_WRONG'
    | 'COMMUNE_WRONG'
    | 'CELLS_WRONG'
    | 'REPEATED';
  readonly column: string;
}

/** Signs that show nothing, end a line or turn the reading round: a name holds none, and a page must not either. */
const unseen = /[\p{Cc}\p{Bidi_Control}]+/gu;
/** Every day but the last ones of a month, which need the calendar. */
const sureDay = /^\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|1\d|2[0-8])$/;

/**
 * Reads the cells of one row after another and gathers everything that is wrong with each. A place is the rank of a column,
 * -1 for one that the file has not: found once a file, because looking for it by name a million times would be most of
 * the work.
 */
export class RowCells {
  readonly #columns: readonly string[];
  readonly #dateOrder: DateOrder;
  #cells: readonly string[] = [];
  #faults: StockFault[] = [];

  constructor({ columns, dateOrder = 'mixed' }: StockHeader) {
    this.#dateOrder = dateOrder;
    this.#columns = columns;
  }

  /** Goes to the next row. */
  turnTo(cells: readonly string[]): this {
    this.#cells = cells;
    if (this.#faults.length > 0) this.#faults = [];
    return this;
  }

  get faults(): readonly StockFault[] {
    return this.#faults;
  }

  /** The cell as it is, null when it is empty or masked (« [ND] », partial diffusion). */
  code(place: number): string | null {
    const cell = place < 0 ? undefined : this.#cells[place];
    if (cell === undefined || cell === '') return null;
    const text = cell.charCodeAt(0) <= 32 || cell.charCodeAt(cell.length - 1) <= 32 ? cell.trim() : cell;
    return text === '' || text === '[ND]' ? null : text;
  }

  /** A name, or any text that people read. */
  text(place: number): string | null {
    const text = this.code(place);
    return text === null
      ? null
      : /^[ -~]*$/.test(text)
        ? text
        : text.replace(unseen, ' ').normalize().trim() || null;
  }

  texts(places: readonly number[]): string[] {
    const found: string[] = [];
    for (const place of places) {
      const text = this.text(place);
      if (text !== null) found.push(text);
    }
    return found;
  }

  /** A code of this many digits. Stored as a number, it has lost its leading zeros and may have gained « .0 ». */
  digits(place: number, length: number): string | null {
    const text = this.code(place);
    if (text === null || (text.length === length && text.charCodeAt(length - 2) !== 46)) return text;
    // « 9,99001001E+08 » is exact only when no digit was rounded away.
    const [, first, rest, power] = /^(\d)[.,](\d+)E\+?(\d+)$/i.exec(text) ?? [];
    const digits = rest?.length === Number(power) ? `${first}${rest}` : identifierDigits(text);
    return /^\d+$/.test(digits) && (length >= 9 || /^[^.]*(?:\.0+|\.\d{3})?$/.test(text))
      ? digits.padStart(length, '0')
      : text;
  }

  /** True or false; null when the cell is empty, or a fault. */
  flag(place: number): boolean | null {
    const text = this.code(place);
    if (text === null) return null;
    if (text === 'true' || text === 'false') return text === 'true';
    return parseBoolean(text) ?? this.#fault('STATE_WRONG', place);
  }

  /** A code of this many digits and of this shape, or null; another shape is a fault. */
  shaped(place: number, length: number, shape: RegExp, code: StockFault['code']): string | null {
    const text = this.digits(place, length);
    return text === null || shape.test(text) ? text : this.#fault(code, place);
  }

  /** A day; INSEE writes 1900-01-01 for one that is not known. */
  day(place: number): string | null {
    const text = this.code(place);
    if (text === null || text === '1900-01-01') return null;
    if (sureDay.test(text) || (text.length === 10 && isPartialDate(text))) return text;
    const parsed = parseDate(text, this.#dateOrder);
    const day = parsed.ok ? parsed.value : parseDayNumber(text);
    if (day?.length !== 10) return this.#fault('DATE_WRONG', place);
    return day === '1900-01-01' ? null : day;
  }

  /** One of the letters that INSEE uses, as we call it. */
  letter<T extends string>(
    place: number,
    letters: ReadonlyMap<string, T>,
    code: StockFault['code'],
  ): T | null {
    const text = this.code(place);
    if (text === null) return null;
    return letters.get(text) ?? letters.get(text.toUpperCase()) ?? this.#fault(code, place);
  }

  naf(place: number, nomenclaturePlace: number): NafCode | null {
    const text = this.code(place);
    if (text === null) return null;
    const label = this.code(nomenclaturePlace);
    const named = label === null ? null : readNomenclature(label);
    if (label !== null && named === null) return this.#fault('NAF_WRONG', nomenclaturePlace);
    return readNaf(text, named) ?? this.#fault('NAF_WRONG', place);
  }

  /** The code that a column of NAF 2025 holds. */
  naf2025(place: number): string | null {
    const text = this.code(place);
    if (text === null) return null;
    return readNaf(text, 'NAF2025')?.code ?? this.#fault('NAF_WRONG', place);
  }

  /** The number that the row is known by. */
  key(
    place: number,
    text: string | null,
    holds: (text: string) => boolean,
    code: StockFault['code'],
  ): string {
    if (text === null || !holds(text)) this.#fault(code, place);
    return text ?? '';
  }

  #fault(code: StockFault['code'], place: number): null {
    this.#faults.push({ code, column: this.#columns[place] ?? '' });
    return null;
  }
}

/** What a cell of a stored row holds. */
export type StoredCell = string | null | readonly string[];

/** Right, and not kept: each is counted, none is a fault. */
export type AsideReason =
  'NATURAL_PERSON' | 'NEWER_KNOWN' | 'UNIT_UNKNOWN' | 'OUTSIDE_PERIMETER' | 'UNIT_REPEATED';

/** What becomes of a row of a stock file. `cells` are in the order of the reader’s columns. */
export type StockRow =
  | { readonly fate: 'kept'; readonly cells: readonly StoredCell[] }
  | { readonly fate: 'aside'; readonly reason: AsideReason }
  | { readonly fate: 'refused'; readonly faults: readonly StockFault[] };

/** What reading a row needs to know of its edition. */
export interface EditionRead {
  readonly id: string;
  /** Null: natural persons are left out. */
  readonly personsReason: string | null;
}

/** The columns a reader fills, the key first, and how to read one row into them. */
export interface StockReader {
  readonly columns: readonly string[];
  read(cells: readonly string[]): StockRow;
}

export const diffusionLetters = new Map(Object.entries({ O: 'full', P: 'partial', N: 'partial' } as const));

/** Reads a row's SIRET. A spreadsheet rounds it to « 9,99001E+13 »; INSEE's columns `siren` and `nic` then still hold it. */
export function siretReader({ at }: StockHeader): (row: RowCells) => string | null {
  const [siret, siren, nic] = [at('siret'), at('siren'), at('nic')];
  return (row) => {
    const text = row.digits(siret, 14);
    if (text === null || /^\d{14}$/.test(text)) return text;
    return /E\+?\d\d$/i.test(text) ? `${row.digits(siren, 9)}${row.digits(nic, 5)}` : identifierDigits(text);
  };
}

/**
 * Reads a row's SIREN, whatever its key; null unless it has nine digits. Lost zeros are put back in INSEE's files only:
 * in a list that people typed, the missing digit may be any.
 */
export function sirenReader(header: StockHeader): (row: RowCells) => string | null {
  const [siren, siretOf] = [header.at('siren'), siretReader(header)];
  const length = header.shape === 'register' ? 0 : 9;
  return (row) => {
    const text = (siren < 0 ? siretOf(row)?.slice(0, 9) : row.digits(siren, length)) ?? '';
    return /^\d{9}$/.test(text) ? text : (/^\d{9}$/.exec(identifierDigits(text))?.[0] ?? null);
  };
}

/** A row whose cells cannot be told apart. */
export const cellsWrong: StockFault = { code: 'CELLS_WRONG', column: '' };
