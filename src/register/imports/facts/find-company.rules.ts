// Which company a row of facts is about, with the team's answers.
import { sirenIn } from '#kit/base/siren.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';
import { questionName } from '#kit/imports/questions.ts';
import type { ContactOwners, KnownActor } from '#register/actors/actors/known-actor.rules.ts';
import { isSentence } from '#register/actors/actors/name-alerts.rules.ts';
import type { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import { isNotName } from '#register/actors/actors/not-names.rules.ts';
import type { NotLocalCode } from '#register/actors/model/import-row.rules.ts';
import type { FactsTable, TableRow } from '../facts-table.rules.ts';
import type { RowLocation } from '../perimeter/side.rules.ts';
import type { RowFaultCode } from './left-out.rules.ts';
import { anotherCompany, candidatesOffered, mayBeUnlisted, undecidedCompany } from './new-companies.rules.ts';
import { localSiteAnswer, type RowCompany, rowCompany, type TownContext } from './row-company.rules.ts';

export type Cell = (name: string) => string;

export interface Directory {
  readonly index: ActorIndex;
  readonly contacts?: ContactOwners;
  readonly towns?: TownContext;
  /** Set if the import creates unlisted companies: the one that it plans for a line. */
  readonly createdAt?: (line: number) => string | undefined;
  /** The lines whose company is not created, as the team chose. */
  readonly notLocal?: ReadonlyMap<number, NotLocalCode> | undefined;
}

/** The form field that asks which company a row is about. */
export function companyQuestion(cell: Cell, { otherTown }: RowCompany, place?: RowLocation): string {
  const town = otherTown && place ? [place.communeCode ?? place.text] : [];
  return questionName('company', ...['company', 'siren', 'website', 'email'].map(cell), ...town);
}

function candidatesOf({ index, contacts, towns }: Directory, cell: Cell, place?: RowLocation): RowCompany {
  const [slug, name] = [cell('slug'), cell('company')];
  // Another program's identifier may stand in that column.
  const isSlug = slug !== '' && (name === '' || index.named(slug)[0]?.slug === slug);
  const clues = { siren: cell('siren'), website: cell('website'), email: cell('email') };
  if (isSlug) return index.find({ name: `/acteurs/${slug}` });
  return rowCompany((some) => index.find(some, contacts), { name, ...clues, isCompany: true }, place, towns);
}

export interface RowIdentity {
  /** Rows with one key are about one company. */
  readonly key: string | null;
  /** The team said that it is not the listed company that it matches. */
  readonly isApart: boolean;
  /** The listed companies that the team was offered for it, if it answered that it is another. */
  readonly refused: readonly KnownActor[];
}

export function rowIdentity(
  directory: Directory,
  table: FactsTable,
  { cells, place }: TableRow,
): RowIdentity {
  const { columns, companies = {} } = table;
  const cell: Cell = (name) => cells[columns.findIndex((one) => one.name === name)] ?? '';
  const found = Object.values(companies).includes(anotherCompany)
    ? candidatesOf(directory, cell, place)
    : null;
  const question = found ? companyQuestion(cell, found, place) : '';
  const refused =
    found && companies[question] === anotherCompany ? found.candidates.slice(0, candidatesOffered) : [];
  const isApart = refused.length > 0 && found?.otherTown !== undefined;
  return { key: sirenIn(cell('siren')) ?? (isApart ? question : null), isApart, refused };
}

function findCompany(
  register: Directory,
  table: FactsTable,
  cell: Cell,
  place?: RowLocation,
): KnownActor | RowFaultCode {
  const siren = sirenIn(cell('siren'));
  if (siren === null && ['slug', 'company', 'website', 'email'].every((name) => cell(name) === ''))
    return 'COMPANY_MISSING';
  const found = candidatesOf(register, cell, place);
  const { actor, candidates } = found;
  if (actor !== null || candidates.length === 0) return actor ?? 'COMPANY_UNKNOWN';
  const slug = table.companies?.[companyQuestion(cell, found, place)]?.replace(localSiteAnswer, '');
  const chosen = candidates.find((one) => one.slug === slug);
  if (chosen) return chosen;
  const isAnother =
    slug === undefined && register.createdAt && mayBeUnlisted(cell('company'), cell('website'), found);
  if (slug === anotherCompany || slug === undecidedCompany || isAnother) return 'COMPANY_UNKNOWN';
  return siren === null || candidates.some((one) => one.sirens.length === 0 || one.sirens.includes(siren))
    ? 'COMPANY_AMBIGUOUS'
    : 'SIREN_DIFFERS';
}

/** Six words or more, half of them in small letters. A laboratory may have such a name, but hardly a company. */
function isPhrase(name: string): boolean {
  const words = name.split(' ').filter((word) => /\p{L}/u.test(word));
  return words.length >= 6 && words.filter((word) => /^\p{Ll}/u.test(word)).length * 2 >= words.length;
}

/** Unlike a name that only looks like a person's, such a cell creates no company. */
export function namesNoCompany(name: string, siren: string): boolean {
  return sirenIn(siren) === null && (isSentence(name) || isPhrase(name) || isNotName(name));
}

export function companyOfRow(
  directory: Directory,
  table: FactsTable,
  cell: Cell,
  { line, place }: Pick<TableRow, 'line' | 'place'>,
): Pick<KnownActor, 'id' | 'name'> | RowFaultCode {
  const found = findCompany(directory, table, cell, place);
  const name = cell('company');
  if (found === 'COMPANY_UNKNOWN' && namesNoCompany(name, cell('siren'))) return 'NOT_A_NAME';
  if (found !== 'COMPANY_UNKNOWN' || !directory.createdAt || saysNothing(name)) return found;
  const id = directory.createdAt(line);
  return id === undefined ? (directory.notLocal?.get(line) ?? 'COMPANY_NOT_CREATED') : { id, name };
}
