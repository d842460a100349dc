import { samplesOf } from '#kit/imports/column-values.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import { nameAlerts } from '#register/actors/actors/name-alerts.rules.ts';
import { fieldOfHeading, headingKey, type MappedColumn } from '#register/actors/model/import-fields.rules.ts';

const anybody = /^(?:nom|name|nom usuel|membre|adherent)$/;
const firstName = /^(?:prenoms?(?: s| usuel)?|first ?name|given name|forename|civilite)$/;
const role = /^(?:fonction|poste|job title|position|role)$/;
const employer =
  /^(?:entreprise|societe|company|company name|organisation|nom de l entreprise|nom de la structure)$/;

/** The columns whose heading could name an actor, but which hold the names of people. `rows` are the first below the header. */
export function contactColumns(headings: readonly string[], rows: readonly SheetRow[]): number[] {
  const keys = headings.map(headingKey);
  const names = keys.flatMap((key, index) => (fieldOfHeading(key) === 'name' ? [index] : []));
  const vague = names.filter((index) => anybody.test(keys[index] ?? ''));
  const hasFirstName = keys.some((key) => firstName.test(key));
  const listsPeople =
    keys.some((key) => employer.test(key)) ||
    (names.length > vague.length && keys.some((key) => role.test(key)));
  const isSurname = (index: number): boolean =>
    hasFirstName &&
    (vague.length === 1 || [index - 1, index + 1].some((at) => firstName.test(keys[at] ?? '')));
  return names.filter(
    (index) => (vague.includes(index) && (listsPeople || isSurname(index))) || mostlyPeople(rows, index),
  );
}

function mostlyPeople(rows: readonly SheetRow[], index: number): boolean {
  const names = rows.map((row) => row.cells[index] ?? '').filter((name) => name !== '');
  const people = names.filter((name) => nameAlerts(name, null)[0]?.code === 'NAME_IS_PERSON');
  return people.length >= 2 && people.length * 2 > names.length;
}

const contactRole =
  /\b(?:contacts?|dirigeante?s?|(?:co)?fondat(?:eur|rice)s?|(?:co)?founders?|ceo|cto|pdg|dg|presidente?|gerante?|direct(?:eur|rice|or)|interlocut(?:eur|rice)|representante?|porteu(?:r|se)|personne|person)\b/;
const colleague = /\b(?:par|by|owner|proprietaire|assign\w*|chargee?|collaborat\w*|account manager|suivi)\b/;

function looksLikePerson(cell: string): boolean {
  return /^\p{Lu}[\p{L}'’.-]*(?: (?:de|du|le|la|van|d['’]\p{L}+|\p{Lu}[\p{L}'’.-]*)){1,3}$/u.test(cell);
}

/** The few names or addresses of the team's own members come back on many rows. */
export function namesColleagues(heading: string, cells: readonly string[]): boolean {
  const isRepeated = cells.length >= 8 && new Set(cells).size * 4 <= cells.length;
  return colleague.test(headingKey(heading)) || isRepeated;
}

/**
 * Whether people under this heading are the organisations' contacts. Where the heading does not say so, they are only if the
 * file also says how to reach them and nobody stands for two organisations.
 */
export function namesContacts(
  heading: string,
  rows: readonly SheetRow[],
  index: number,
  file: { readonly nameAt: number; readonly hasAddresses: boolean },
): boolean {
  if (!holdsPeople(heading, rows, index)) return false;
  if (contactRole.test(headingKey(heading))) return true;
  const filled = rows.filter(({ cells }) => cells[index]);
  const pairs = new Set(filled.map(({ cells }) => `${cells[index]}\n${cells[file.nameAt]}`));
  return file.hasAddresses && new Set(samplesOf(rows, index)).size * 4 > pairs.size * 3;
}

/** Whether a column holds one person's name a row, by its values and any word of its heading. */
export function holdsPeople(heading: string, rows: readonly SheetRow[], index: number): boolean {
  const cells = samplesOf(rows, index);
  const isMostly = cells.filter(looksLikePerson).length * 2 > cells.length;
  return mostlyPeople(rows, index) || (isMostly && contactRole.test(headingKey(heading)));
}

const contactWords =
  /\b(?:pre)?nom\b|\b(?:first|last|full|name|e ?mail|mail|courriel|adresse|address|tel|telephone|phone|portable|mobile|numero|number|fonction|job|title|d[eu]?|l[ae]?|s)\b/g;

/** The columns of each contact that a row gives. « E-mail du dirigeant » goes with « Dirigeant », the others in their order. */
export function contactGroups(columns: readonly MappedColumn[]): MappedColumn[][] {
  const subjectOf = ({ heading }: MappedColumn): string =>
    headingKey(heading).replace(contactWords, '').replaceAll(' ', '');
  const all = columns.filter(({ field }) => field?.startsWith('contact_'));
  const groups = all.filter(({ field }) => field === 'contact_name').map((one) => [one]);
  const others = all.filter(({ field }) => field !== 'contact_name');
  const isAbout = (group: readonly MappedColumn[], column: MappedColumn): boolean =>
    group.some((one) => subjectOf(one) === subjectOf(column));
  const { true: named = [], false: unnamed = [] } = Object.groupBy(others, (column) =>
    String(groups.some((group) => isAbout(group, column))),
  );
  for (const column of [...named, ...unnamed]) {
    const free = groups.filter((group) => !group.some(({ field }) => field === column.field));
    const group = free.find((one) => isAbout(one, column)) ?? free[0];
    if (group) group.push(column);
    else groups.push([column]);
  }
  return groups;
}
