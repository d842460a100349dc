import { inLang, type Lang } from '#kit/base/i18n.ts';
import { type Cents, formatAmount, sumCents } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { fundingWords, kindNames } from '../core/messages.ts';
import { type Entry, signedCents } from '../model/entry.rules.ts';
import { entryPath } from '../model/paths.rules.ts';
import { actSaid } from './acts.rules.ts';
import { entryWords } from './messages.ts';

interface DebitCreditTableProps {
  readonly lang: Lang;
  readonly caption: string;
  readonly note?: string;
  /** Debits are positive, credits negative. */
  readonly lines: readonly { readonly name: string; readonly cents: Cents }[];
}

/** Two columns whose totals are equal. */
export function DebitCreditTable({ lang, lines, ...titles }: DebitCreditTableProps) {
  const w = inLang(entryWords, lang);
  const rows = lines.map(({ name, cents }) => ({
    name,
    debit: cents >= 0n ? cents : null,
    credit: cents < 0n ? -cents : null,
  }));
  const sum = (side: 'debit' | 'credit') => sumCents(rows.flatMap((one) => one[side] ?? []));
  const shown = (cents: Cents | null) => (cents === null ? '–' : formatAmount(cents, lang));
  return (
    <DataTable
      {...titles}
      rows={rows}
      total={{ name: fundingWords.total[lang], debit: sum('debit'), credit: sum('credit') }}
      columns={[
        { head: w.account, cell: (one) => one.name },
        { head: w.debit, num: true, cell: (one) => shown(one.debit) },
        { head: w.credit, num: true, cell: (one) => shown(one.credit) },
      ]}
    />
  );
}

/** What many forms ask, in the same words. */
export function entryQuestions(lang: Lang) {
  const w = inLang(fundingWords, lang);
  return {
    amount: { kind: 'amount', name: 'amount', label: w.euros },
    day: { kind: 'day', name: 'day', label: w.day },
    act: { kind: 'text', name: 'act', label: w.act, hint: w.actHint },
    siret: { kind: 'text', name: 'siret', label: 'SIRET' },
    iban: { kind: 'text', name: 'iban', label: 'IBAN' },
  } satisfies Record<string, Question>;
}

interface EntryTableProps {
  readonly visit: Visit;
  readonly entries: readonly Entry[];
  /** Seen from this envelope, a transfer comes in or goes out. */
  readonly envelopeId?: string;
}

export function entryName({ kind, reverses }: Entry, lang: Lang): string {
  return reverses ? entryWords.reversalOf[lang](kindNames[kind][lang]) : kindNames[kind][lang];
}

/** What is public of these entries, each opening onto its own page. */
export function EntryTable({ visit: { lang, href }, entries, envelopeId }: EntryTableProps) {
  const w = { ...inLang(fundingWords, lang), ...inLang(entryWords, lang) };
  const nature = (one: Entry) => (
    <>
      {entryName(one, lang)}{' '}
      {one.counterpartId && envelopeId && (one.counterpartId === envelopeId ? w.incoming : w.outgoing)}{' '}
      {one.reversedBy && <span class="badge">{w.reversed}</span>}
    </>
  );
  return (
    <DataTable
      caption={w.entries}
      note={w.entriesNote}
      empty={w.noEntry}
      rows={entries}
      columns={[
        { head: w.entry, cell: (one) => <a href={href(entryPath(one.id))}>{w.numbered(one.seq)}</a> },
        { head: w.day, cell: (one) => formatPartialDate(one.day, lang) },
        { head: w.nature, cell: nature },
        { head: w.act, cell: (one) => actSaid(one.act, lang) },
        { head: w.amount, num: true, cell: (one) => formatAmount(signedCents(one), lang) },
      ]}
    />
  );
}
