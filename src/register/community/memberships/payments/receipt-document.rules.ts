// The text of a receipt. It is in French, as the accounts in which it is filed are (code de commerce, L123-22).
import { que } from '#kit/base/grammar.ts';
import { type Cents, formatAmount } from '#kit/base/money.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { PdfBlock, PdfDocument, PdfFact } from '#kit/pdf/pdf-document.ts';
import type { ListedCompany } from '../../companies/company.rules.ts';
import { earnsReceipt } from '../receipt.rules.ts';
import { amountDue, type Membership, surplusOf } from '../rules.ts';
import { isRefund } from './balance.rules.ts';
import { paymentLines } from './lines.rules.ts';

interface Issue {
  readonly number: number;
  readonly replaces: readonly number[];
  readonly at: Date;
}

function euros(cents: Cents | null): string {
  return formatAmount(cents, 'fr');
}

function statement({ name, territory }: ListedCompany, row: Membership): string {
  const { year, duesCents, receivedCents, paid } = row;
  const surplus = surplusOf(row);
  if (!earnsReceipt(row))
    return `${territory.name} annule les reçus désignés ci-dessous, établis pour la cotisation ${year} de l’adhérent ${name}. Ce document n’atteste aucun paiement.`;
  const start = `${territory.name} atteste ${que(name)}`;
  if (!paid) return `${start} a versé ${euros(receivedCents)} sur sa cotisation ${year}.`;
  const settled = `${start} a réglé sa cotisation ${year}, d’un montant de ${euros(duesCents ?? receivedCents)}.`;
  return surplus
    ? `${settled} La somme reçue, ${euros(receivedCents)}, la dépasse de ${euros(surplus)}.`
    : settled;
}

function facts({ name, sirens: [siren] }: ListedCompany, row: Membership): PdfFact[] {
  const { year, category, duesCents, receivedCents } = row;
  const [due, surplus] = [receivedCents === null ? null : amountDue(row), surplusOf(row)];
  const received = paymentLines(row).some(isRefund) ? 'Montant net reçu' : 'Montant reçu';
  const values = {
    Adhérent: name,
    SIREN: siren,
    'Année d’adhésion': String(year),
    Catégorie: category,
    Cotisation: duesCents !== null && euros(duesCents),
    [received]: receivedCents !== null && euros(receivedCents),
    'Reste à payer': earnsReceipt(row) && due && euros(due),
    'Trop-perçu': surplus && euros(surplus),
  };
  return Object.entries(values).flatMap(([label, value]) => (value ? { label, value } : []));
}

function paymentsTable(row: Membership): PdfBlock[] {
  const lines = row.receivedCents === null ? [] : paymentLines(row);
  const rows = lines.map((one) => [
    one.paidOn ? formatPartialDate(one.paidOn, 'fr') : 'Non précisée',
    isRefund(one) ? 'Remboursement' : 'Paiement',
    one.paymentMethod ?? '',
    one.paymentReference ?? '',
    euros(one.cents),
  ]);
  const head = ['Date', 'Opération', 'Moyen', 'Référence', 'Montant'];
  return rows.length > 0 ? [{ kind: 'table', caption: 'Détail des paiements', head, rows, wordMax: 16 }] : [];
}

export function receiptDocument(
  company: ListedCompany,
  row: Membership,
  { number, replaces, at }: Issue,
): PdfDocument {
  const attests = earnsReceipt(row);
  const notes = [
    ...replaces.map((one) =>
      attests ? `Ce reçu annule et remplace le reçu n° ${one}.` : `Le reçu n° ${one} est annulé.`,
    ),
    'Ce document n’est pas un reçu fiscal : il n’ouvre droit à aucune réduction d’impôt.',
  ];
  return {
    standard: 'ua-1',
    lang: 'fr',
    title: attests ? `Reçu de cotisation ${row.year}` : `Annulation de reçu de cotisation ${row.year}`,
    meta: [
      { label: attests ? 'Reçu n°' : 'Avis n°', value: String(number) },
      { label: 'Établi le', value: formatDay(at, 'fr') },
    ],
    blocks: [
      { kind: 'paragraph', text: statement(company, row) },
      { kind: 'facts', rows: facts(company, row) },
      ...paymentsTable(row),
      ...notes.map((text) => ({ kind: 'note', text }) as const),
    ],
    footer: `${company.territory.name} · ${attests ? 'Reçu' : 'Avis'} n° ${number}`,
    at,
  };
}
