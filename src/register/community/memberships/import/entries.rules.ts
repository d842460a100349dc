// What the steps of an import of members share: a row's entry, the entries about one membership, and what is recorded.
import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import type { IsErased } from '#kit/imports/person-columns.ts';
import type { PreviewRow } from '#kit/imports/preview-rows.tsx';
import type { ImportQuestion } from '#kit/imports/questions.ts';
import type { FindActor, FoundMember } from '../import-members.rules.ts';
import type { ReceivedTotals } from '../import-received.rules.ts';
import type { RowTerms } from '../import-terms.rules.ts';
import type { Payment } from '../payment.rules.ts';
import { withStanding } from '../payments/balance.rules.ts';
import type { FilePayment } from '../payments/import.rules.ts';
import type { ImportHistory, Membership, Terms } from '../rules.ts';

/** A membership to write, with what the file said of it. The id and holder of a new one start with `newPrefix`. */
export interface ImportedMembership extends Membership {
  readonly imported: Terms;
}

export const newPrefix = 'new-';

export interface Recorded extends ImportHistory {
  readonly all: readonly Membership[];
  readonly today: string;
  readonly findActor: FindActor;
  readonly isErased?: IsErased;
  /** For the rows that give none. Without choices, it is not asked. */
  readonly year: { readonly suggested: number; readonly choices: readonly string[] };
  /** For a list of organisations, of which only some are members: a row's organisation, or why it has none. */
  readonly organisationOf?: (row: ImportRow) => FoundMember | Said;
}

export interface Entry extends RowTerms {
  readonly line: number;
  readonly member: FoundMember;
  readonly payment: Payment;
  readonly partPaidCents?: Membership['partPaidCents'];
  /** Of several rows that were added up. */
  readonly instalments?: readonly FilePayment[];
}

/** The rows of the file about one membership. */
export interface Group {
  readonly row: Membership;
  /** The year's other recorded memberships under this name. */
  readonly namesakes: readonly Membership[];
  readonly entries: Entry[];
}

type Outcome = PreviewRow['outcome'];

export interface Planning extends Recorded {
  readonly lang: Lang;
  readonly totals: ReceivedTotals;
  /** The recorded memberships that the file gives, each with only the payments that it repeats. */
  readonly repeated: ImportedMembership[];
  /** Asks about one membership, or once about all of them when they are many. */
  askAbout(group: Group, question: ImportQuestion, facts: string): string | undefined;
  note(group: Group, entries: readonly Entry[], outcome: Outcome, detail: Said | string): void;
}

export function nameOf({ organisation, name }: Pick<Membership, 'organisation' | 'name'>): string {
  return organisation ?? name ?? '';
}

export function newMembership(
  member: FoundMember,
  year: number,
  id: string,
  holder = `${id}-holder`,
): Membership {
  return withStanding({
    ...member,
    year,
    id,
    holder,
    slug: null,
    category: null,
    duesCents: null,
    payments: [],
  });
}

export function rowsText(entries: readonly Entry[], lang: Lang): string {
  const word = lang === 'fr' ? 'ligne' : 'row';
  return entries
    .slice(0, 6)
    .map(
      ({ line, duesCents }) =>
        `${word} ${line}${duesCents === null ? '' : `, ${formatAmount(duesCents, lang)}`}`,
    )
    .join(' / ');
}

/** The payments that these rows report: those that have an amount, unless they say that it is unpaid. */
export function paymentsOf(entries: readonly Entry[]): FilePayment[] {
  return entries.flatMap(({ instalments, payment, duesCents, receivedCents, isPartPaid, paid }) => {
    const cents = isPartPaid ? receivedCents : paid !== false && duesCents;
    return instalments ?? (cents ? { ...payment, cents } : []);
  });
}
