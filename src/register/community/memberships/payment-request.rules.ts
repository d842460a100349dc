import { formatAmount } from '#kit/base/money.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import type { CompanySettings } from '../companies/settings.rules.ts';
import { amountDue, type Balance, type Membership } from './rules.ts';

export function hasAmountDue(row: Balance): boolean {
  return Boolean(amountDue(row));
}

export function requestFileName({ year }: Membership): string {
  return `appel-cotisation-${year}.pdf`;
}

export interface PaymentRequest {
  readonly membership: Membership;
  readonly siren: string | undefined;
  /** The territory's name. */
  readonly issuer: string;
  readonly settings: Pick<CompanySettings, 'paymentUrl' | 'paymentDetails'>;
  readonly at: Date;
}

function waysToPay({ issuer, settings: { paymentUrl, paymentDetails } }: PaymentRequest): PdfBlock[] {
  const lines = paymentDetails?.split(/\n+/) ?? (paymentUrl ? [] : [`Adressez-vous à ${issuer}.`]);
  const blocks = lines.map((text): PdfBlock => ({ kind: 'paragraph', text }));
  return paymentUrl
    ? [...blocks, { kind: 'hash', label: 'Payer en ligne', value: paymentUrl, qr: true }]
    : blocks;
}

/** In French, like the receipt. It is not stored: it says what is owed on the day that it is drawn. */
export function requestDocument(request: PaymentRequest): PdfDocument {
  const { membership, siren, issuer, at } = request;
  const { organisation, name, year, category, duesCents, partPaidCents } = membership;
  const amount = formatAmount(amountDue(membership), 'fr');
  const title = `Appel de cotisation ${year}`;
  const rows = [
    { label: 'Adhérent', value: organisation ?? name ?? 'Nom effacé' },
    ...(siren ? [{ label: 'SIREN', value: siren }] : []),
    { label: 'Année d’adhésion', value: String(year) },
    ...(category ? [{ label: 'Catégorie', value: category }] : []),
    ...(partPaidCents
      ? [
          { label: 'Cotisation', value: formatAmount(duesCents, 'fr') },
          { label: 'Déjà reçu', value: formatAmount(partPaidCents, 'fr') },
        ]
      : []),
    { label: 'Montant à régler', value: amount },
  ];
  return {
    standard: 'ua-1',
    lang: 'fr',
    title,
    meta: [{ label: 'Établi le', value: formatDay(at, 'fr') }],
    blocks: [
      {
        kind: 'paragraph',
        text: `${issuer} vous remercie de régler ${partPaidCents ? 'le solde de ' : ''}votre cotisation ${year}, d’un montant de ${amount}.`,
      },
      { kind: 'facts', rows },
      { kind: 'heading', level: 1, text: 'Comment payer' },
      ...waysToPay(request),
      {
        kind: 'note',
        text: 'Indiquez le nom de l’adhérent et l’année avec votre paiement. Ce document n’est ni une facture ni un reçu.',
      },
    ],
    footer: `${issuer} · ${title}`,
    at,
  };
}
