// The columns that name a person in a team's spreadsheet, or in HelloAsso's exports of memberships and tickets.
import { plainWords } from '../base/text.ts';
import { nameKey } from './person-names.ts';
import type { TargetField } from './target.ts';

/** A row's text for a field; empty if no column holds it. */
export type Cells = (field: string) => string;

export const personFields: readonly TargetField[] = [
  {
    name: 'name',
    label: { fr: 'Nom', en: 'Name' },
    headings: [
      'nom',
      'nom adhérent',
      'nom participant',
      'nom complet',
      'nom de famille',
      'adhérent',
      'participant',
      'contact',
      'name',
      'last name',
      'full name',
    ],
  },
  {
    name: 'firstName',
    label: { fr: 'Prénom', en: 'First name' },
    headings: ['prénom', 'prénom adhérent', 'prénom participant', 'first name'],
  },
  {
    name: 'email',
    label: { fr: 'Adresse électronique', en: 'E-mail address' },
    headings: [
      'email',
      'e-mail',
      'mail',
      'courriel',
      'adresse électronique',
      'adresse email',
      'adresse e-mail',
      'e-mail address',
    ],
  },
  {
    name: 'organisation',
    label: { fr: 'Organisation', en: 'Organisation' },
    headings: [
      'organisation',
      'raison sociale',
      'entreprise',
      'société',
      'structure',
      'company',
      'organization',
    ],
  },
  { name: 'payerName', label: { fr: 'Nom du payeur', en: 'Payer’s last name' }, headings: ['nom payeur'] },
  {
    name: 'payerFirstName',
    label: { fr: 'Prénom du payeur', en: 'Payer’s first name' },
    headings: ['prénom payeur'],
  },
  {
    name: 'payerEmail',
    label: { fr: 'Adresse du payeur', en: 'Payer’s e-mail' },
    headings: ['email payeur'],
  },
  {
    name: 'status',
    label: { fr: 'Statut de la commande', en: 'Order status' },
    headings: ['statut de la commande', 'statut', 'état', 'status'],
  },
];

export interface Person {
  readonly name: string | null;
  /** In lower case. */
  readonly email: string | null;
  readonly organisation: string | null;
}

/** The payer's address is kept only if the payer is the person. */
export function personOf(cells: Cells): Person {
  const payer = `${cells('payerFirstName')} ${cells('payerName')}`.trim();
  const name = `${cells('firstName')} ${cells('name')}`.trim() || payer;
  const email = cells('email') || (nameKey(name) === nameKey(payer) ? cells('payerEmail') : '');
  return {
    name: name || null,
    email: email.toLowerCase() || null,
    organisation: cells('organisation') || null,
  };
}

export function isCancelledOrder(cells: Cells): boolean {
  return /\b(annul|rembours|refus|echou|abandon|cancel|refund|fail)/.test(plainWords(cells('status')));
}
