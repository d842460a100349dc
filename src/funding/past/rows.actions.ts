// Reads each row of a list of awards, and asks what its cells leave open.

import { parseBoolean } from '#kit/base/boolean.ts';
import { sha256 } from '#kit/base/ids.ts';
import { memoize } from '#kit/base/memoize.ts';
import { sumCents } from '#kit/base/money.ts';
import { parseSiren, parseSiret } from '#kit/base/siren.ts';
import { plainWords, tidyValue } from '#kit/base/text.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { parseDate } from '#kit/dates/parse-date.ts';
import { earliestDay, type PartialDate } from '#kit/dates/partial-date.ts';
import { columnName } from '#kit/imports/answers.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import { periodStart } from '#kit/imports/column-values.ts';
import { decisionOf } from '#kit/imports/decision-words.ts';
import type { ImportQuestion } from '#kit/imports/questions.ts';
import type { ImportFile } from '#kit/imports/spec.ts';
import type { Choices, ColumnChoice } from '#kit/imports/target.ts';
import { type Identity, identityByName, identityBySiren, legalUnitOf } from '../model/beneficiary.rules.ts';
import { type Instrument, instruments } from '../model/call.rules.ts';
import { rehearsalMark, type Standing } from '../model/envelope.rules.ts';
import { statementOf } from './likeness.rules.ts';
import { paymentState, paymentsOf } from './payments.actions.ts';
import { rowQuestions } from './questions.messages.ts';
import { type AwardRow, dayOf, type RowFault, type StatedPayment, storedWords } from './rules.ts';
import { isUnnamed } from './unnamed.rules.ts';
import {
  namesCash,
  namesLoanTerm,
  namesRowId,
  otherCurrencyIn,
  statesNoSiret,
  suggestsOtherKind,
  unclear,
  wholeShare,
} from './values.rules.ts';

const textMax = 140;

function identityOf(text: string, beneficiary: string, { ask }: ImportFile): Identity | null {
  if (statesNoSiret(text)) return identityByName(beneficiary);
  const [siret, siren] = [parseSiret(text), parseSiren(text)];
  if (siret) return { siret, country: null, registration: null };
  if (siren) return identityBySiren(siren);
  const answer = ask(rowQuestions.withoutSiret, `${beneficiary} (${text.slice(0, 40).toWellFormed()})`);
  // While the question is open the row is read on, so that its other questions come on the same page.
  return answer === 'skip' ? null : identityByName(beneficiary);
}

/** The currency of a row that is not in euros: an ISO code, or the file's own word. */
export function otherCurrencyOf(row: ImportRow): string | null {
  if (row.chosen('currency') === 'other')
    return otherCurrencyIn(row.cell('currency')) ?? row.cell('currency');
  const unread = [...row.all('amount'), ...row.all('paid')].filter(
    (cell) => /\d/.test(cell.text) && cell.amount() === false,
  );
  return unread.map(({ text, column }) => otherCurrencyIn(text, column.currency)).find(Boolean) ?? null;
}

/** Whether a row in kind is also in cash, and the person said that its amount is the cash part. */
function givesCashPart(row: ImportRow, { ask }: ImportFile): boolean {
  if (!namesCash(row.cell('instrument')) || !row.all('amount')[0]?.amount()) return false;
  // While the question is open the row is read on, so that its other questions come on the same page.
  return ask(rowQuestions.partlyInKind, row.cell('beneficiary')) !== 'skip';
}

/** Blank if the row is left out. One that has only amounts is taken for a total, and is not asked about. */
function nameOfUnnamed(row: ImportRow, { ask }: ImportFile): string {
  const { cell, line } = row;
  const hasWords = row.texts.some((text) => /^\p{L}/u.test(text));
  if (!row.all('amount')[0]?.amount() || !(hasWords || ['siret', 'day', 'reference'].some(cell))) return '';
  if (ask(rowQuestions.name, `${line} (${cell('amount')})`) === 'skip') return '';
  const siren = parseSiret(cell('siret'))?.slice(0, 9) ?? parseSiren(cell('siret'));
  return siren ? `SIREN ${siren}` : storedWords.unnamed;
}

/** Why the row is no award in cash of these books, if it is not. The status in `paymentColumn` is not the request's. */
function whyNoAward(
  row: ImportRow,
  file: ImportFile,
  standing: Standing,
  paymentColumn?: number,
): RowFault | null {
  const statuses = [
    ...row
      .all('status')
      .filter((cell) => cell.column.index !== paymentColumn)
      .map((cell) => cell.option()),
    decisionOf(row.cell('reference')) ?? '',
  ];
  if (statuses.includes('refused')) return 'REFUSED';
  if (statuses.includes('pending')) return 'PENDING';
  if (row.chosen('instrument') === 'in_kind' && !givesCashPart(row, file)) return 'IN_KIND';
  if (otherCurrencyOf(row) !== null) return 'NOT_EUROS';
  const worded = ['status', 'instrument', 'currency', 'share', 'isPaid'].flatMap((field) => row.all(field));
  if (worded.some((cell) => cell.option() === undefined)) return 'LEFT_OUT';
  const isRehearsal =
    row.cell('purpose').startsWith(rehearsalMark) ||
    /^(?:d essai|practice)$/.test(plainWords(row.cell('books')));
  if (isRehearsal && standing === 'real') return 'REHEARSAL';
  const [reference] = row.all('reference');
  const isDecisionWord =
    /^decision$/.test(plainWords(reference?.column.heading ?? '')) &&
    /^\D+$/.test(reference?.text ?? '') &&
    !decisionOf(row.cell('reference'));
  return isDecisionWord &&
    file.ask(rowQuestions.status(row.cell('reference')), row.cell('beneficiary')) !== 'granted'
    ? 'LEFT_OUT'
    : null;
}

/** An SCDL row may give no date but that of its payment, which is a day or a period. Undefined if the row has neither. */
function statedDate(row: ImportRow, { choices, ask }: ImportFile): PartialDate | null | undefined {
  const [own] = row.all('day');
  const startOf = (text = ''): PartialDate | null => {
    const read = parseDate(periodStart(text), own?.column.dateOrder ?? own?.column.notation?.order);
    return read.ok ? read.value : null;
  };
  if (own?.text && !saysNothing(own.text)) return own.date() || startOf(own.text);
  const period = choices.columns.find(({ heading }) =>
    /^dates? ?periode ?versement$/.test(plainWords(heading)),
  );
  const start = period && startOf(row.texts[period.index]);
  if (!period || !start) return undefined;
  return ask(rowQuestions.paymentPeriod(period.heading), row.cell('beneficiary')) === 'use' ? start : null;
}

/** The day of an award. For a year, a month or no date, the file's answer gives it, but never later than a payment. */
function awardDay(
  row: ImportRow,
  payments: readonly StatedPayment[],
  file: ImportFile,
  today: string,
): string | null {
  const date = statedDate(row, file);
  const paidOn = payments.flatMap((one) => one.day ?? []);
  if (date === undefined) {
    const isTyped = file.ask(rowQuestions.day, row.cell('beneficiary')) === 'day';
    const typed = isTyped && file.ask(rowQuestions.typedDay, row.cell('beneficiary'));
    return typed ? dayOf([typed, ...paidOn].sort()[0]) : null;
  }
  if (!date || date.length === 10) return dayOf(date);
  const answer = file.ask(rowQuestions.partialDay, row.cell('day'));
  const first = earliestDay(date);
  if (answer !== 'last') return answer === 'first' ? dayOf(first) : null;
  const limits = [lastDay(date), today, ...paidOn];
  return dayOf(first > today ? first : limits.filter((day) => day >= first).sort()[0]);
}

/** Gives the purpose of a row that has none: its cell in the column that the person chose, else their text. Blank if it is left out. */
function blankPurposes({ rows, choices, ask }: ImportFile): (row: ImportRow) => string {
  const blank = rows.filter((row) => row.cell('purpose') === '');
  const columns = choices.columns
    .filter(({ field }) => field === null || field === 'instrument' || field === 'reference')
    .filter(({ index }) => blank.some((row) => /\p{L}/u.test(row.texts[index] ?? '')))
    .map((column) => ({
      value: `${column.index}`,
      label: { fr: columnName(column), en: columnName(column) },
    }));
  const question = rowQuestions.purpose(columns);
  return (row) => {
    const answer = ask(question, row.cell('beneficiary'));
    if (answer === undefined || answer === 'skip') return '';
    const own = tidyValue(row.texts[Number(answer)] ?? '').toWellFormed();
    return own || (ask(rowQuestions.purposeText, row.cell('beneficiary')) ?? '');
  };
}

function readRow(
  row: ImportRow,
  file: ImportFile,
  blankPurpose: (row: ImportRow) => string,
  standing: Standing,
  today: string,
): AwardRow | RowFault {
  const { cell, line } = row;
  const reference = cell('reference') === storedWords.act ? '' : cell('reference');
  const territory = cell('territory');
  const state = paymentState(row, file);
  const notAward = whyNoAward(row, file, standing, state?.column);
  if (notAward || !state) return notAward ?? 'LEFT_OUT';
  const beneficiary = plainWords(cell('beneficiary')) ? cell('beneficiary') : nameOfUnnamed(row, file);
  if (beneficiary === '') return 'NO_BENEFICIARY';
  const whole = cell('purpose').replace(rehearsalMark, '') || blankPurpose(row);
  if (whole === '') return 'NO_PURPOSE';
  if ([beneficiary, reference, territory].some((one) => one.length > textMax) || whole.length > 5000)
    return 'TOO_LONG';
  const purpose = whole.length > 256 ? `${whole.slice(0, 255).toWellFormed()}…` : whole;
  const identity = identityOf(cell('siret'), beneficiary, file);
  if (identity === null) return 'SIRET_INVALID';
  const paid = paymentsOf(row, state.isNotMade);
  const back = typeof paid === 'string' ? undefined : paid.payments.find((one) => one.cents < 0n);
  const cents = back?.cents ?? row.all('amount')[0]?.amount();
  if (!cents) return 'AMOUNT_INVALID';
  if (typeof paid === 'string') return paid;
  const day = back?.day ?? awardDay(row, paid.payments, file, today);
  if (day === null) return 'DAY_INVALID';
  if ([day, ...paid.payments.map((one) => one.day ?? day)].some((one) => one > today)) return 'DAY_TO_COME';
  const isDeMinimis = cell('deMinimis') === '' ? false : parseBoolean(cell('deMinimis'));
  if (isDeMinimis === null) return 'DE_MINIMIS_INVALID';
  // Every release has stored this hash, so it finds an award whose holder was changed since.
  const key = sha256(
    [standing, legalUnitOf(identity), day, cents, plainWords(reference || purpose)].join('\n'),
  );
  const chosen = row.chosen('instrument');
  const instrument = chosen === 'in_kind' ? 'grant' : (instruments.find((one) => one === chosen) ?? null);
  const texts = {
    beneficiary,
    purpose,
    reference,
    territory,
    ...(purpose !== whole && { description: whole }),
  };
  // Node gives a shape of its own, a kilobyte, to each object that starts with a spread.
  return { cells: row, line, key, instrument, isDeMinimis, cents, day, ...identity, ...texts, ...paid };
}

export type ReadRows = Map<ImportRow, AwardRow | RowFault>;

/** Where rows share one grant, each gets its part, and the last one the cents that rounding leaves. */
function withShares(read: ReadRows, { ask }: ImportFile): void {
  const shareOf = (row: AwardRow): bigint => BigInt(row.cells.chosen('share') ?? wholeShare);
  const shared = [...read.values()]
    .filter((row) => typeof row !== 'string')
    .filter((row) => shareOf(row) < wholeShare);
  const grants = Map.groupBy(shared, (row) => [row.day, row.reference, plainWords(row.purpose)].join('\n'));
  for (const rows of grants.values()) {
    const [first] = rows;
    if (!first) continue;
    const isSplit =
      rows.every((row) => row.cents === first.cents) && sumCents(rows.map(shareOf)) === wholeShare;
    const answer = isSplit
      ? 'whole'
      : ask(rowQuestions.share(first), rows.map((row) => row.beneficiary).join(', '));
    let rest = first.cents;
    for (const row of rows) {
      const cents =
        isSplit && row === rows.at(-1) ? rest : (row.cents * shareOf(row) + wholeShare / 2n) / wholeShare;
      rest -= cents;
      if (answer === 'whole') read.set(row.cells, cents === 0n ? 'AMOUNT_INVALID' : { ...row, cents });
      else if (answer !== 'own') read.set(row.cells, 'LEFT_OUT');
    }
  }
}

function rowIdColumn(rows: readonly ImportRow[], { columns }: Choices): ColumnChoice | undefined {
  return columns.find(
    ({ field, heading, index }) =>
      field === null && namesRowId(heading) && rows.some((row) => row.texts[index]),
  );
}

/** Rows that only an unread identifier tells apart get it in their reference, if they are separate awards. */
function withRowIds(read: ReadRows, { choices, ask }: ImportFile): void {
  const rows = [...read.values()].filter((row) => typeof row !== 'string').filter((row) => row.cents > 0n);
  const column = rowIdColumn([...read.keys()], choices);
  if (!column) return;
  const idOf = ({ cells }: AwardRow): string => (cells.texts[column.index] ?? '').trim();
  const alike = Map.groupBy(rows.filter(idOf), (row) =>
    [legalUnitOf(row), plainWords(row.purpose), row.reference].join('\n'),
  );
  for (const group of alike.values()) {
    const ids = [...new Set(group.map(idOf))];
    if (ids.length < 2) continue;
    // While the question is open they count as separate, or each row would raise its own question too.
    if (ask(rowQuestions.rowIds(column.heading), group[0]?.beneficiary) === 'ignored') continue;
    for (const row of group) {
      const id = idOf(row);
      // The first keeps the reference under which an earlier file may have recorded it.
      if (row.reference && id === ids[0]) continue;
      const reference = row.reference ? `${row.reference} (${id})` : id;
      read.set(row.cells, reference.length > textMax ? 'TOO_LONG' : { ...row, reference, rowId: id });
    }
  }
}

/** Each award to somebody unnamed gets its own beneficiary. Its key stays, so that an earlier import of it is found. */
function withUnnamedApart(read: ReadRows, { ask }: ImportFile): void {
  const rows = [...read.values()].filter((row) => typeof row !== 'string').filter((row) => row.cents > 0n);
  const alike = Map.groupBy(rows.filter(isUnnamed), (row) =>
    [row.key, plainWords(row.purpose), row.territory, row.cells.cell('siret'), row.rowId].join('\n'),
  );
  for (const [statement, group] of alike) {
    const isOneAward = group.length === 1 || ask(rowQuestions.unnamed, group[0]?.purpose) === 'same';
    for (const [rank, row] of group.entries()) {
      const rowId = sha256(`${statement}\n${isOneAward ? 0 : rank}`);
      read.set(row.cells, { ...row, ...identityByName(rowId), rowId });
    }
  }
}

const paymentFields: readonly (string | null)[] = ['paid', 'paidOn', 'isPaid', 'status'];

/** Whether a row after the first gives no payment of its own, and would be left out as a repeat. */
function hasRepeat(rows: readonly AwardRow[]): boolean {
  const seen = new Set<string>();
  return rows.some(({ payments, notMade }, rank) => {
    const before = seen.size;
    for (const { cents, day } of payments) seen.add(`${cents} ${day}`);
    return rank > 0 && notMade === null && seen.size === before;
  });
}

/** Asks once for the file whether such rows are separate awards, or about this group if the person prefers. */
export function askSeparate(
  ask: ImportFile['ask'],
  question: ImportQuestion,
  first: AwardRow,
  group: readonly AwardRow[],
): string | undefined {
  const forAll = ask(question, `${first.beneficiary} (${first.purpose})`);
  const lines = group.map((row) => row.line);
  return forAll === 'each' ? ask(rowQuestions.equalRows(first, lines)) : forAll;
}

/** Whether two rows fill a column differently, apart from their payments and the spelling of the name. */
export function differInCell(one: AwardRow, other: AwardRow, { columns }: Choices): boolean {
  return columns.some(({ field, index }) => {
    const [own, theirs] = [one, other].map((row) => textsOf(row, [index]));
    return field !== 'beneficiary' && !paymentFields.includes(field) && own && theirs && own !== theirs;
  });
}

/** Rows that state equal awards each get an identifier, if the person says that they are separate. */
function withEqualApart(read: ReadRows, { choices, ask }: ImportFile): void {
  const separate = (
    question: ImportQuestion,
    indexes: readonly number[],
    idOf: (row: AwardRow) => string,
  ): void => {
    const rows = [...read.values()]
      .filter((row) => typeof row !== 'string')
      .filter((row) => row.cents > 0n && !isUnnamed(row));
    for (const group of Map.groupBy(
      rows,
      (row) => `${statementOf(row)}\n${textsOf(row, indexes)}`,
    ).values()) {
      const [first] = group;
      if (!first || new Set(group.map(idOf)).size < 2 || !hasRepeat(group)) continue;
      if (askSeparate(ask, question, first, group) === 'separate')
        for (const row of group) read.set(row.cells, { ...row, rowId: sha256(`${row.rowId}\n${idOf(row)}`) });
    }
  };
  const indexesOf = (columns: typeof choices.columns): number[] => columns.map((one) => one.index);
  // `withRowIds` asks about an unread identifier.
  const idColumn = rowIdColumn([...read.keys()], choices);
  const others = choices.columns.filter((one) => !paymentFields.includes(one.field) && one !== idColumn);
  separate(rowQuestions.twins, [], (row) => textsOf(row, indexesOf(others)));
  separate(rowQuestions.identical, indexesOf(choices.columns), (row) => `${row.line}`);
}

function textsOf({ cells }: AwardRow, indexes: readonly number[]): string {
  return indexes.map((index) => plainWords(cells.texts[index] ?? '')).join('\n');
}

export function readRows(file: ImportFile, standing: Standing, today: string): ReadRows {
  const blankPurpose = blankPurposes(file);
  const read: ReadRows = new Map(
    file.rows.map((row) => [row, readRow(row, file, blankPurpose, standing, today)]),
  );
  withShares(read, file);
  withRowIds(read, file);
  withUnnamedApart(read, file);
  withEqualApart(read, file);
  return read;
}

const namingFields: readonly (string | null)[] = ['beneficiary', 'funder', 'territory'];

/** The filled columns whose heading suggests something other than a grant. */
const termColumns = memoize(({ choices, rows }: ImportFile): ColumnChoice[] =>
  choices.columns.filter(
    ({ field, heading, index }) =>
      (suggestsOtherKind(heading) || (field === null && namesLoanTerm(heading))) &&
      rows.some((row) => row.texts[index]),
  ),
);

/** The question to ask about a row without an instrument. Null if nothing in the file suggests anything but a grant. */
function instrumentQuestion({ cells, purpose }: AwardRow, file: ImportFile): ImportQuestion | null {
  const { columns } = file.choices;
  const textOf = (row: ImportRow, index: number): string => row.texts[index] ?? '';
  const own = columns
    .filter(({ field }) => !namingFields.includes(field))
    .map(({ index }) => textOf(cells, index));
  const amountHeading = cells.all('amount')[0]?.column.heading ?? '';
  const doubtful = [purpose, amountHeading, ...own].find(suggestsOtherKind);
  if (doubtful !== undefined || file.has('instrument')) return rowQuestions.instrument(doubtful);
  if (/subvention|grant(?!ed)/i.test(amountHeading)) return null;
  const terms = termColumns(file);
  if (terms.length > 0)
    return rowQuestions.instrumentByColumns(
      terms.map((one) => one.heading),
      terms.some(({ index }) => textOf(cells, index) !== ''),
    );
  const title = file.titles.find(suggestsOtherKind);
  return title === undefined ? null : rowQuestions.instrument(title);
}

/** The instrument of a row that adds an award, once what is unclear in it is answered. Null: the row is left out. */
export function confirmedInstrument(
  row: AwardRow,
  file: ImportFile,
  hasSeveralFunders: boolean,
): Instrument | null {
  const { cells, beneficiary } = row;
  const statuses = cells.all('status');
  const isGranted = statuses.some((cell) => cell.option() !== unclear) || row.payments.length > 0;
  const questions = [
    ...(isGranted ? [] : statuses.slice(0, 1).map((cell) => rowQuestions.status(cell.text))),
    ...(cells.chosen('currency') === unclear && !/€|eur/i.test(cells.cell('amount'))
      ? [rowQuestions.currency]
      : []),
    ...(hasSeveralFunders ? [rowQuestions.funder(cells.cell('funder'))] : []),
  ];
  const answers = questions.map((question) => file.ask(question, beneficiary));
  if (answers.includes('skip')) return null;
  const question = row.instrument === null ? instrumentQuestion(row, file) : null;
  const kind = question ? file.ask(question, beneficiary) : (row.instrument ?? 'grant');
  return answers.includes(undefined) ? null : (instruments.find((one) => one === kind) ?? null);
}
