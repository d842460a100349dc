import { ok, type Result, refuse } from '#kit/base/result.ts';
import { plainWords } from '#kit/base/text.ts';
import { headingReader } from '#kit/tables/read-table.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';

/** The columns of the Répertoire national des élus (ministère de l’Intérieur, data.gouv.fr) that tell assemblies apart. */
const rneHeadings = {
  siren: ['N° SIREN'],
  grouping: ['Libellé de l’EPCI'],
  commune: ['Code de la commune', 'Code Insee de la commune'],
  communeName: ['Libellé de la commune'],
  region: ['Code de la région'],
  regionName: ['Libellé de la région'],
  department: ['Code du département'],
  departmentName: ['Libellé du département'],
} as const;
type RneColumn = keyof typeof rneHeadings;
const columnOf = headingReader(rneHeadings);

export function isRneHeader(headings: readonly string[]): boolean {
  return headings.some((heading) => plainWords(heading) === 'nom de l elu');
}

/** In this order: a grouping's file also gives each member's commune, and every file their department. */
const levels = [
  ['siren', 'grouping'],
  ['commune', 'communeName'],
  ['region', 'regionName'],
  ['department', 'departmentName'],
] as const;

export interface ListedAssembly {
  readonly code: string;
  readonly name: string;
}

export type AssemblyFault = {
  readonly code: 'ASSEMBLY_TO_CHOOSE' | 'ASSEMBLY_NOT_IN_FILE';
  readonly among: readonly ListedAssembly[];
};

/** France has fewer communes. */
const assembliesMax = 50_000;

/** Picks the members of one assembly as the rows go by, since the national file is too large to keep. */
export class RneRows {
  readonly #columns: readonly (RneColumn | null)[];
  readonly #level: (typeof levels)[number];
  readonly #wanted: string;
  readonly #assemblies = new Map<string, ListedAssembly & { readonly isWanted: boolean }>();
  #first: string | null = null;

  constructor(headings: readonly string[], wanted: string) {
    const columns = headings.map(columnOf);
    this.#columns = columns;
    this.#level = levels.find(([code]) => columns.includes(code)) ?? levels[0];
    this.#wanted = comparable(wanted);
  }

  keeps({ cells }: SheetRow): boolean {
    const cell = (column: RneColumn): string => cells[this.#columns.indexOf(column)] ?? '';
    const [level, label] = this.#level;
    // Older editions give a commune's number within its department.
    const code =
      level === 'commune' && cell(level).length <= 3
        ? cell('department') + cell(level).padStart(3, '0')
        : cell(level);
    if (!this.#assemblies.has(code) && this.#assemblies.size < assembliesMax) {
      const isWanted = ['', comparable(code), comparable(cell(label))].includes(this.#wanted);
      this.#assemblies.set(code, { code, name: cell(label), isWanted });
      if (isWanted) this.#first ??= code;
    }
    return code === this.#first;
  }

  /** The assembly whose rows were kept, once every row was seen. Null when there was no row. */
  chosen(): Result<ListedAssembly, AssemblyFault> | null {
    const all = [...this.#assemblies.values()];
    const wanted = all.filter((one) => one.isWanted);
    const [only] = wanted;
    if (only === undefined)
      return all.length === 0 ? null : refuse({ code: 'ASSEMBLY_NOT_IN_FILE', among: all });
    return wanted.length === 1 ? ok(only) : refuse({ code: 'ASSEMBLY_TO_CHOOSE', among: wanted });
  }
}

/** A spreadsheet may have dropped the leading zero of a code. */
function comparable(text: string): string {
  return plainWords(text)
    .replaceAll(' ', '')
    .replace(/^0+(?=.)/, '');
}
