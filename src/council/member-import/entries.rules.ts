// The rows of a list, each read alone: who it names, and as what.

import { bareAddress } from '#kit/base/pasted-address.ts';
import { isGarbled, plainWords } from '#kit/base/text.ts';
import { isPlainDate } from '#kit/dates/calendar.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import { fullName, namesIn } from '#kit/imports/person-names.ts';
import type { ImportFile } from '#kit/imports/spec.ts';
import { nameFaults } from '../members/faults.rules.ts';
import { type MemberColumn, roleTextOf } from './columns.rules.ts';
import { type Decide, type Named, roleAnswers } from './doubts.rules.ts';
import { isSameName } from './names.rules.ts';
import { isRoleText, type Role, type RoleContext, readRole, speaksOfSubstitutes } from './roles.rules.ts';

/** What keeps the whole file from being imported. */
export type RowFault =
  | 'GARBLED'
  | 'CELLS_BEYOND'
  | 'NOT_CALCULATED'
  | 'NUMBER_INVALID'
  | 'SEAT_UNKNOWN'
  | 'SEAT_TWICE'
  | 'SEAT_HELD'
  | 'NO_SEAT_FREE'
  | 'NAME_REQUIRED'
  | 'NAME_TOO_LONG'
  | 'SEVERAL_NAMES'
  | 'ADDRESS_TWICE'
  | 'GROUP_TOO_LONG'
  | 'COMMUNE_TOO_LONG'
  | 'START_INVALID'
  | 'EMAIL_INVALID';

/** Why somebody is left out, while the others are imported. */
export type Omission =
  | 'NOBODY'
  | 'HEADING'
  | 'NO_SEAT'
  | 'HAS_LEFT'
  | 'ERASED'
  | 'NO_SUBSTITUTES'
  | 'SUBSTITUTE_OF_NOBODY'
  | 'SUBSTITUTE_SITS'
  | 'SUBSTITUTE_TWICE'
  | 'SUBSTITUTE_RECORDED';

/** What becomes of a row that gives no member or substitute of its own. */
export type Remark = { readonly line: number; readonly name: string } & (
  | { readonly fault: RowFault }
  | { readonly omission: Omission }
  | { readonly mergedWith: number }
);

/** 0 for the president, from 1 for vice-presidents, `next` for one without a number. */
export type Office = number | 'next' | null;

export interface Entry extends Named {
  readonly commune: string;
  readonly group: string;
  readonly number: number | null;
  readonly startsOn: string | null;
  /** The same for rows with the same birth date. */
  readonly mark: string;
  /** Orders the vice-presidents who have no number. */
  readonly order: number;
  readonly office: Office;
  /** Set for a substitute: the name of the member, which may be blank, or their line. */
  readonly standsFor: string | number | null;
}

export interface Reader {
  readonly context: RoleContext;
  readonly decide: Decide;
  /** Who has left by this day has no seat. */
  readonly day: string;
  readonly remarks: Remark[];
}

const nobody =
  /^(?:|n a|nc|neant|aucune?|sans(?: objet| suppleant)?|pas de \w+|non(?: \w+)?|none|tbd|tbc|(?:siege |poste |seat )?vacante?(?: seat)?|a (?:pourvoir|designer|nommer|elire|definir|venir|confirmer)|en (?:attente|cours)(?: .*)?)$/;
const subheading =
  /^(?:(?:les|liste des|anciens) )?(?:membres|conseillers|delegues|elus|titulaires|suppleante?s|remplacants|vice presidente?s|adjoints|invites|observateurs|members|councillors|substitutes|alternates|guests)\b/;

/** Blank for « néant », « à désigner » and the like. */
function withoutFiller(text: string): string {
  return nobody.test(plainWords(text)) ? '' : text;
}

function personIn(row: ImportRow, columns: readonly [MemberColumn, MemberColumn, MemberColumn]): Named {
  const [first = '', name = '', email = ''] = columns.map((column) => row.cell(column));
  const surname = withoutFiller(name);
  return {
    line: row.line,
    name: surname === '' ? '' : fullName(first.replace(/ ?, ?/g, ' '), surname),
    email: bareAddress(withoutFiller(email)).toLowerCase(),
  };
}

/** « Lise Orvanne / Léa Fauvarque ». A comma may only separate first names. */
function holdsSeveral(name: string): boolean {
  return /^\S+ \S.*(?:[/;]| et | & ).*\S \S/.test(name) && namesIn(name).length > 1;
}

function faultsOf(person: Named, row: ImportRow): RowFault[] {
  const [commune, group] = [row.cell('commune'), row.cell('group')];
  return [
    ...(isGarbled(person.name + group + commune) ? (['GARBLED'] as const) : []),
    ...(holdsSeveral(person.name) ? (['SEVERAL_NAMES'] as const) : []),
    ...nameFaults({ ...person, commune }).map(({ code }) => code as RowFault),
    ...(group.length > 120 ? (['GROUP_TOO_LONG'] as const) : []),
  ];
}

/** The row's functions in one text. An end that is no date, and a note beside the name, are read as such too. */
function roleText(row: ImportRow, notes: readonly string[], { context }: Reader): string {
  const texts = row.all('role').map(({ column, text }) => roleTextOf(column.heading, text, context));
  const [end] = row.all('ends');
  const isEndUnread = end?.date() === false && withoutFiller(end.text) !== '';
  const stated = [...texts, ...notes].filter((text) => /[\p{L}\p{N}?]/u.test(text));
  // « Titulaire : non » beside a tick under « Suppléant » says one thing.
  const isSubstitute = stated.some((text) => readRole(text, context).kind === 'substitute');
  return [
    ...stated.filter((text) => !(isSubstitute && text.endsWith(' : non'))),
    ...(isEndUnread ? [`Fin du mandat : ${end.text}`] : []),
  ].join(' ; ');
}

interface Stated {
  readonly row: ImportRow;
  readonly person: Named;
  readonly text: string;
  readonly role: Role;
  readonly standsFor: string;
}

const namedMember =
  /(?:suppl\S*|rempla\S*|substitute|alternate|stands? in)\s*(?:de |d[’']|pour |of |for |: ?|\()\s*([^;()]+)/i;

function stated(row: ImportRow, section: string, reader: Reader): Stated {
  const { context } = reader;
  const written = personIn(row, ['firstName', 'name', 'email']);
  const notes = [...written.name.matchAll(/\(([^()]*)\)/g)].filter(([, note = '']) =>
    isRoleText(note, context),
  );
  const name = notes.reduce((left, [note]) => left.replace(note, ''), written.name);
  const person = { ...written, name: fullName('', name.replace(/\s+/g, ' ').trim()) };
  const [cell] = row.all('standsFor');
  const named = cell && !isSameName({ name: cell.text }, person) ? withoutFiller(cell.text) : '';
  let text = roleText(row, [...notes.map(([, note = '']) => note), section], reader);
  if (cell && named !== '' && !speaksOfSubstitutes(text)) {
    // Under « Remplace », the name may be that of a member whose seat this person took.
    const word = /^rempla/i.test(cell.column.heading) ? 'Remplace un membre' : 'Suppléant';
    text = [text, word].filter(Boolean).join(' ; ');
  }
  const standsFor = named || (namedMember.exec(text)?.[1]?.trim() ?? '');
  const role = readRole(text, context);
  // An office in one column does not explain an unknown word in another.
  const hasUnknown = text.split(' ; ').some((part) => readRole(part, context).kind === 'unknown');
  const kind = hasUnknown && role.kind !== 'warning' ? 'unknown' : role.kind;
  return { row, person: notes.length > 0 ? person : written, text, role: { ...role, kind }, standsFor };
}

/** The office, or that the person is a substitute or has no seat. */
function settledRole(
  { person, text, role }: Stated,
  hasPresident: boolean,
  { decide }: Reader,
): Office | 'substitute' | 'none' {
  const isPlain = role.kind === 'member' || (role.kind === 'unclear-president' && hasPresident);
  const certain = isPlain ? 'member' : roleAnswers.find((answer) => answer === role.kind);
  const answer = certain ?? decide({ kind: 'role', row: person, text, isWarning: role.kind === 'warning' });
  if (answer === 'president') return 0;
  if (answer === 'vice') return role.rank ?? 'next';
  return answer === 'substitute' || answer === 'none' ? answer : null;
}

function entriesOf(one: Stated, hasPresident: boolean, reader: Reader): Entry[] {
  const { row, person } = one;
  const { line, name } = person;
  const ends = row.date('ends');
  const hasLeft = typeof ends === 'string' && ends.padEnd(10, '9') <= reader.day;
  const role = hasLeft ? 'none' : settledRole(one, hasPresident, reader);
  const substitute = personIn(row, ['substituteFirstName', 'substitute', 'substituteEmail']);
  const seat = withoutFiller(row.cell('number').normalize('NFKC'));
  const number = Number(/^\D*(\d{1,4})(?:[.,]0+)?$/.exec(seat)?.[1] ?? Number.NaN);
  const starts = row.date('starts');
  const startsOn = starts && isPlainDate(starts) ? starts : null;
  const member: Entry = {
    ...person,
    commune: withoutFiller(row.cell('commune')),
    group: /[\p{L}\p{N}]/u.test(row.cell('group')) ? row.cell('group') : '',
    number: Number.isNaN(number) ? null : number,
    startsOn,
    mark: row.cell('namesake'),
    order: Number.parseInt(row.cell('order'), 10) || Number.MAX_SAFE_INTEGER,
    office: role === 'substitute' || role === 'none' ? null : role,
    standsFor: role === 'substitute' ? one.standsFor : null,
  };
  const beside =
    substitute.name === '' ? [] : [{ ...member, ...substitute, mark: '', office: null, standsFor: line }];
  if (role === 'none') {
    reader.remarks.push({ line, name, omission: hasLeft ? 'HAS_LEFT' : 'NO_SEAT' });
    return beside;
  }
  const faults = new Set([
    ...faultsOf(person, row),
    ...beside.flatMap((other) => faultsOf(other, row)),
    ...(seat !== '' && member.number === null && role !== 'substitute' ? (['NUMBER_INVALID'] as const) : []),
    ...(starts !== null && startsOn === null ? (['START_INVALID'] as const) : []),
  ]);
  for (const fault of faults) reader.remarks.push({ line, name, fault });
  return [member, ...beside];
}

/** The rows to read. A hidden one is asked about; one that cannot be read is a fault, since its member would be missed. */
function readableRows({ rows, unreadRows }: ImportFile, { decide, remarks }: Reader): ImportRow[] {
  const hidden = unreadRows.filter((row) => {
    const person = personIn(row, ['firstName', 'name', 'email']);
    if (row.unread === 'HIDDEN')
      return person.name !== '' && decide({ kind: 'hidden', row: person }) === 'include';
    const fault = row.unread === 'RAGGED' ? 'CELLS_BEYOND' : 'NOT_CALCULATED';
    remarks.push({ line: row.line, name: person.name, fault });
    return false;
  });
  return [...rows, ...hidden].sort((a, b) => a.line - b.line);
}

/** A sentence or a dated note, alone on its row. */
function isNote(cell: string): boolean {
  const text = cell.replace(/\(.*\)/, '');
  const isSentence =
    /^\p{Lu}/u.test(text) && (text.match(/ \p{Ll}{4}/gu)?.length ?? 0) > 1 && text.split(' ').length > 3;
  return isSentence || /[:=]|\b(?:19|20)\d\d\b|^\d+ \p{L}+s\b/u.test(text);
}

/** The members and substitutes that the rows name. A subheading such as « Suppléants » applies to the rows below it. */
export function readEntries(file: ImportFile, reader: Reader, erased?: ReadonlySet<string>): Entry[] {
  const fields = [...new Set(file.choices.columns.flatMap((column) => column.field ?? []))];
  const people: Stated[] = [];
  let section = '';
  for (const row of readableRows(file, reader)) {
    const { line } = row;
    const filled = fields.flatMap((field) => row.all(field).map((cell) => cell.text)).filter(Boolean);
    const alone = filled.length === 1 ? (filled[0] ?? '') : '';
    if (subheading.test(plainWords(alone))) {
      section = alone.replace(/^liste des |\(?\d+\)?/gi, '').trim();
      reader.remarks.push({ line, name: alone, omission: 'HEADING' });
      continue;
    }
    const one = stated(row, section, reader);
    const { name, email } = one.person;
    const isBlank = row.cell('name') === '';
    const isNameless = isBlank && (email !== '' || row.cell('firstName') !== '');
    if (isNameless) reader.remarks.push({ line, name: email, fault: 'NAME_REQUIRED' });
    else if (name !== '' && !isNote(alone)) people.push(one);
    else if (name === '' && withoutFiller(row.cell('substitute')) !== '') {
      const person = personIn(row, ['substituteFirstName', 'substitute', 'substituteEmail']);
      reader.remarks.push({ line, name: person.name, omission: 'SUBSTITUTE_OF_NOBODY' });
    } else reader.remarks.push({ line, name: row.cell('name') || (filled[0] ?? ''), omission: 'NOBODY' });
  }
  const hasPresident = people.some((one) => one.role.kind === 'president');
  const entries = people.flatMap((one) => entriesOf(one, hasPresident, reader));
  for (const { line, name, email } of entries)
    if (erased?.has(email)) reader.remarks.push({ line, name, omission: 'ERASED' });
  return entries.filter((one) => !erased?.has(one.email));
}
