import { type Cents, formatAmount } from '#kit/base/money.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { PdfDocument } from '#kit/pdf/pdf-document.ts';
import type { ListedCompany } from '../companies/company.rules.ts';
import { erasedReference, type Payment, paymentNews, paymentOf } from './payment.rules.ts';
import { amountDue, type Membership } from './rules.ts';

/** `dueCents` is what a part payment left to pay. */
type PrintedPayment = Payment & { readonly dueCents?: string };

export function printedPayment(membership: Membership): PrintedPayment {
  return { ...paymentOf(membership), ...(!membership.paid && { dueCents: String(amountDue(membership)) }) };
}

export interface Receipt {
  readonly territoryId: string;
  readonly number: number;
  readonly membershipId: string;
  /** After merges. */
  readonly actorId: string;
  readonly year: number;
  readonly cents: Cents;
  /** What it prints of the payment. Null in older receipts. */
  readonly payment: PrintedPayment | null;
  /** A `PdfDocument` as JSON. */
  readonly document: string;
  readonly at: Date;
}

export function earnsReceipt(membership: Membership): boolean {
  return Boolean(membership.receivedCents);
}

/** The membership's last receipt, unless its payment, amount, year or company was corrected since. `receipts` go from the oldest. */
export function currentReceipt(membership: Membership, receipts: readonly Receipt[]): Receipt | null {
  const { id, year, actorId } = membership;
  const last = receipts.findLast((one) => one.membershipId === id);
  // A detail that was added since does not make the receipt wrong.
  const changed = last?.payment ? paymentNews(last.payment, membership) : [];
  if (changed.some((key) => !membership[key]?.includes(erasedReference))) return null;
  if ((last?.payment?.dueCents ?? '0') !== (printedPayment(membership).dueCents ?? '0')) return null;
  return last?.cents === membership.receivedCents && last.year === year && last.actorId === actorId
    ? last
    : null;
}

export function receiptFileName({ year, number }: Receipt): string {
  return `recu-cotisation-${year}-${number}.pdf`;
}

interface Issue {
  readonly number: number;
  readonly replaces: readonly number[];
  readonly at: Date;
}

/** In French, as the accounts in which it is filed are (code de commerce, L123-22). */
export function receiptDocument(
  company: ListedCompany,
  membership: Membership,
  { number, replaces, at }: Issue,
): PdfDocument {
  const { year, category, duesCents, paid, paidOn, paymentMethod, paymentReference } = membership;
  const [amount, issuer] = [formatAmount(membership.receivedCents, 'fr'), company.territory.name];
  const [siren] = company.sirens;
  const isPart = !paid && duesCents !== null;
  const rows = [
    { label: 'Adhérent', value: company.name },
    ...(siren ? [{ label: 'SIREN', value: siren }] : []),
    { label: 'Année d’adhésion', value: String(year) },
    ...(category ? [{ label: 'Catégorie', value: category }] : []),
    ...(isPart ? [{ label: 'Cotisation', value: formatAmount(duesCents, 'fr') }] : []),
    { label: 'Montant reçu', value: amount },
    ...(isPart ? [{ label: 'Reste à payer', value: formatAmount(amountDue(membership), 'fr') }] : []),
    ...(paidOn ? [{ label: 'Date du paiement', value: formatPartialDate(paidOn, 'fr') }] : []),
    ...(paymentMethod ? [{ label: 'Moyen de paiement', value: paymentMethod }] : []),
    ...(paymentReference ? [{ label: 'Référence du paiement', value: paymentReference }] : []),
  ];
  const notes = [
    ...replaces.map((one) => `Ce reçu annule et remplace le reçu n° ${one}.`),
    'Ce document n’est pas un reçu fiscal : il n’ouvre droit à aucune réduction d’impôt.',
  ];
  return {
    standard: 'ua-1',
    lang: 'fr',
    title: `Reçu de cotisation ${year}`,
    meta: [
      { label: 'Reçu n°', value: String(number) },
      { label: 'Établi le', value: formatDay(at, 'fr') },
    ],
    blocks: [
      {
        kind: 'paragraph',
        text: paid
          ? `${issuer} atteste que ${company.name} a réglé sa cotisation ${year}, d’un montant de ${amount}.`
          : `${issuer} atteste que ${company.name} a versé ${amount} sur sa cotisation ${year}.`,
      },
      { kind: 'facts', rows },
      ...notes.map((text) => ({ kind: 'note', text }) as const),
    ],
    footer: `${issuer} · Reçu n° ${number}`,
    at,
  };
}
