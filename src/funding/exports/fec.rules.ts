import type { Said } from '#kit/base/i18n.ts';
import { type Cents, decimalEuros } from '#kit/base/money.ts';
import { typedNumber } from '#kit/base/numbers.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { disarmed } from '#kit/formats/csv.ts';
import type { Batches } from '#kit/formats/csv-stream.ts';
import { type Account, accounts } from '../model/accounts.rules.ts';
import { amendmentAct, approvedAmendments, holderAt } from '../model/amendment.rules.ts';
import type { Award, Holder } from '../model/application.rules.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';
import { balancesAfter, type Entry, type EntryKind, type Line, linesOf } from '../model/entry.rules.ts';
import { type ExportBooks, isIn, marked } from './files.rules.ts';

/** Budgetary accounts have no number in the plan comptable général: these are ours, in its class 8 (special accounts). */
export const accountNumbers: Readonly<Record<Account, string>> = {
  ...{ authorised: '800101', available: '800102', committed: '800103', payable: '800104' },
  ...{
    ordered: '800105',
    outstanding: '800106',
    repaid: '800107',
    disposed: '800108',
    written_off: '800109',
  },
  ...{ funded: '800201', credits: '800202', held: '800203', spent: '800204' },
  ...{ returns: '800301', returned: '800302' },
};

const head = [
  ...['JournalCode', 'JournalLib', 'EcritureNum', 'EcritureDate', 'CompteNum', 'CompteLib'],
  ...['CompAuxNum', 'CompAuxLib', 'PieceRef', 'PieceDate', 'EcritureLib', 'Debit', 'Credit'],
  ...['EcritureLet', 'DateLet', 'ValidDate', 'Montantdevise', 'Idevise'],
];

interface Names {
  readonly accounts: Readonly<Record<Account, Said>>;
  readonly kinds: Readonly<Record<EntryKind, Said>>;
}

interface Voucher {
  readonly piece: string;
  readonly day: string;
  readonly writtenOn: string;
  readonly label: string;
  readonly lines: readonly (Line & { readonly holder: Holder | undefined })[];
}

/**
 * The general ledger in the 18 columns of a FEC (livre des procédures fiscales, art. A47 A-1), numbered from 1 in the order it was
 * written. Each envelope is a journal, so that a transfer takes a number in each of the two. For one year, `entries` is iterated twice.
 */
export async function* generalLedger(
  books: ExportBooks,
  entries: Batches<Entry>,
  names: Names,
): AsyncGenerator<string> {
  let number = 0;
  const textOf = (vouchers: readonly Voucher[]): string => {
    const rows: string[][] = [];
    for (const { piece, day, writtenOn, label, lines } of vouchers)
      for (const { id, slug, name } of books.envelopes) {
        const own = lines.filter((one) => one.envelopeId === id);
        if (own.length > 0) number += 1;
        for (const { account, holder, cents } of own)
          rows.push([
            ...[slug, name.fr, `${number}`, date(day), accountNumbers[account], names.accounts[account].fr],
            ...[auxiliaryAccount(holder), holder?.beneficiary ?? '', piece, date(day), marked(books, label)],
            ...[side(cents), side(-cents), '', '', date(writtenOn), '', ''],
          ]);
      }
    return rows.map(rowText).join('');
  };
  yield rowText(head);
  if (books.year)
    yield textOf([await broughtForward(voucherBatches(books, entries, names), `${books.year}-01-01`)]);
  for await (const vouchers of voucherBatches(books, entries, names))
    yield textOf(vouchers.filter((one) => isIn(books, one.day)));
}

function rowText(row: readonly string[]): string {
  return `${row.map(cell).join('\t')}\r\n`;
}

/** The entries of all years, with each change of holder in its place. */
async function* voucherBatches(
  books: ExportBooks,
  entries: Batches<Entry>,
  names: Names,
): AsyncGenerator<Voucher[]> {
  const awards = new Map(books.awards.map((one) => [one.id, one]));
  const transfers = books.awards.flatMap(holderTransfers).sort((a, b) => a.at.getTime() - b.at.getTime());
  for await (const some of entries) {
    const vouchers: Voucher[] = [];
    for (const entry of some) {
      while (transfers[0] && transfers[0].at <= entry.at) vouchers.push(...transfers.splice(0, 1));
      vouchers.push(entryVoucher(entry, awards.get(entry.awardId ?? ''), names));
    }
    yield vouchers;
  }
  yield transfers;
}

/** An entry names whoever held the award when it was written. */
function entryVoucher(entry: Entry, award: Award | undefined, names: Names): Voucher {
  const holder = award && holderAt(award, entry.at);
  return {
    piece: entry.id,
    day: entry.day,
    writtenOn: civilDay(entry.at),
    label: `${names.kinds[entry.kind].fr}${entry.reverses ? ' (contre-passation)' : ''} : ${entry.act}`,
    lines: linesOf(entry).map((line) => ({
      ...line,
      holder: accounts[line.account] === 'award' ? holder : undefined,
    })),
  };
}

/** The balances that later entries can still reduce. */
const openAccounts = ['committed', 'payable', 'ordered', 'outstanding'] as const;

/** For each change of holder, moves the award's open balances from one auxiliary account to the other. */
function holderTransfers(award: Award): (Voucher & { readonly at: Date })[] {
  const envelopeId = award.call.envelope.id;
  return approvedAmendments(award)
    .filter(({ holder, before }) => auxiliaryAccount(holder) !== auxiliaryAccount(before.holder))
    .map(({ terms, holder, before, decision }) => {
      const at = new Date(decision.at);
      const balances = balancesAfter(award.entries.filter((one) => one.at < at));
      const lines = openAccounts
        .filter((account) => balances[account] !== 0n)
        .flatMap((account) => [
          { envelopeId, account, holder, cents: balances[account] },
          { envelopeId, account, holder: before.holder, cents: -balances[account] },
        ]);
      const label = `Changement de bénéficiaire : ${amendmentAct(decision)}`;
      return { piece: terms.id, day: decision.day, writtenOn: civilDay(at), label, lines, at };
    });
}

/** A year opens on the balances of those before, so that its file alone gives the balances at its end. */
async function broughtForward(batches: Batches<Voucher>, day: string): Promise<Voucher> {
  const balances = new Map<string, Voucher['lines'][number]>();
  for await (const vouchers of batches)
    for (const line of vouchers.filter((one) => one.day < day).flatMap((one) => one.lines)) {
      const key = [line.envelopeId, line.account, auxiliaryAccount(line.holder)].join();
      balances.set(key, { ...line, cents: line.cents + (balances.get(key)?.cents ?? 0n) });
    }
  const lines = [...balances.values()].filter((one) => one.cents !== 0n);
  return { piece: `AN-${date(day)}`, day, writtenOn: day, label: 'À-nouveaux', lines };
}

function auxiliaryAccount(holder: Holder | undefined): string {
  return holder ? (holder.siret ?? legalUnitOf(holder)) : '';
}

const date = (day: string) => day.replaceAll('-', '');
const side = (cents: Cents) => typedNumber(decimalEuros(cents > 0n ? cents : 0n), 'fr');

/** A FEC has no quoting: a text loses both lawful separators, and the quotes behind which a spreadsheet would find a formula. */
const cell = (text: string) =>
  disarmed(
    text
      .replace(/[\s|\p{Cc}]+/gu, ' ')
      .replaceAll('"', "'")
      .trim(),
  );
