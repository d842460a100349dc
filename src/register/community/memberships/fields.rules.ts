import { meaningColours } from '#kit/base/colours.ts';
import { declareFields, type FieldDeclaration, type ValuesOf } from '#kit/fields/record.ts';
import { balanceExportNames, memberFieldExportNames } from './export-names.rules.ts';
import { paymentKeys } from './payment.rules.ts';

// The browser would offer the user's own details.
const question = { autocomplete: 'off' };
const ifPaid = { ...question, when: { name: 'paid', is: ['yes'] } };

const declarations = {
  /** Not stored for a member who has a profile: it is that profile's name. */
  organisation: {
    type: 'text',
    label: { fr: 'Organisation', en: 'Organisation' },
    hint: {
      fr: 'Son nom dans l’annuaire, le lien vers sa page ou son SIREN. Laissez vide pour une adhésion individuelle.',
      en: 'Its name in the directory, the link to its page or its SIREN. Leave blank for an individual member.',
    },
    question,
    apiNote: 'Without actorId, a name or a SIREN that is looked up in the directory',
  },
  name: {
    type: 'text',
    label: { fr: 'Nom de la personne', en: 'Person’s name' },
    question,
    names: { list: 'nom' },
  },
  email: {
    type: 'email',
    label: { fr: 'Adresse électronique', en: 'E-mail address' },
    question,
    names: { list: 'courriel' },
  },
  year: {
    type: 'year',
    label: { fr: 'Année', en: 'Year' },
    required: true,
    min: 1990,
    names: {
      list: 'exercice',
      headings: [
        'année',
        'exercice',
        'saison',
        'période',
        'millésime',
        'année de cotisation',
        'year',
        'season',
        'period',
      ],
    },
  },
  category: {
    type: 'text',
    label: { fr: 'Catégorie', en: 'Category' },
    hint: { fr: 'Par exemple : start-up, partenaire.', en: 'For example: start-up, partner.' },
    question: { ...question, maxlength: 100 },
    names: {
      list: 'categorie',
      headings: [
        'catégorie',
        'tarif',
        'formule',
        'collège',
        'type d’adhésion',
        'type de membre',
        'type de cotisation',
        'category',
        'membership level',
        'membership type',
        'plan',
        'tier',
        'membership tier',
        'level',
        'palier',
        'niveau d’adhésion',
      ],
    },
  },
  duesCents: {
    type: 'amount',
    label: { fr: 'Cotisation', en: 'Dues' },
    question,
    names: {
      form: 'dues',
      list: 'cotisation',
      headings: ['cotisation', 'montant', 'montant tarif', 'montant cotisation', 'dues', 'amount'],
    },
  },
  paid: {
    type: 'boolean',
    label: { fr: 'La cotisation est payée', en: 'The dues are paid' },
    blank: false,
    choices: [
      { code: 'yes', label: { fr: 'Payée', en: 'Paid' }, parent: null, colour: meaningColours.good },
      {
        code: 'no',
        label: { fr: 'Non payée', en: 'Not paid' },
        parent: null,
        colour: meaningColours.waiting,
      },
    ],
    names: { list: 'paiement', heading: { fr: 'Paiement', en: 'Payment' } },
  },
  paidOn: {
    type: 'day',
    label: { fr: 'Date du paiement', en: 'Payment date' },
    question: ifPaid,
    names: { list: 'date_paiement' },
  },
  paymentMethod: {
    type: 'text',
    label: { fr: 'Moyen de paiement', en: 'Payment method' },
    hint: { fr: 'Par exemple : virement, carte, chèque.', en: 'For example: transfer, card, cheque.' },
    question: ifPaid,
    names: { list: 'moyen_paiement' },
  },
  paymentReference: {
    type: 'text',
    label: { fr: 'Référence du paiement', en: 'Payment reference' },
    question: ifPaid,
    names: { list: 'reference_paiement' },
  },
  partPaidCents: {
    type: 'amount',
    label: { fr: 'Paiement partiel reçu', en: 'Part payment received' },
    hint: {
      fr: 'Le total déjà reçu, si la cotisation n’est pas payée en entier.',
      en: 'The total received so far, if the dues are not paid in full.',
    },
    question,
    apiNote: 'The total received while paid is false. Null once the dues are paid in full',
  },
} as const satisfies Record<string, FieldDeclaration>;

export const memberFields = declareFields(declarations, memberFieldExportNames);

/** For the form of a membership. It can mark dues as paid, but never changes or removes a payment: each has its own form. */
export function formFieldsOf(stored: { readonly paid: boolean } | null): typeof memberFields {
  const keys = ['partPaidCents', ...(stored?.paid ? (['paid', ...paymentKeys] as const) : [])] as const;
  const unasked = (stored ? keys : []).map((key) => [key, { ...memberFields[key], names: { form: false } }]);
  return { ...memberFields, ...Object.fromEntries(unasked) };
}

export type MemberValues = ValuesOf<typeof memberFields>;

/** The list's columns that follow from the dues and their payment. The import reads their headings. */
export const balanceFields = declareFields(
  {
    paidCents: {
      type: 'amount',
      label: { fr: 'Montant payé', en: 'Amount paid' },
      names: { list: 'montant_paye' },
    },
    dueCents: {
      type: 'amount',
      label: { fr: 'Reste à payer', en: 'Outstanding' },
      names: { list: 'reste_a_payer' },
    },
    surplusCents: {
      type: 'amount',
      label: { fr: 'Trop-perçu', en: 'Overpaid' },
      names: { list: 'trop_percu' },
    },
    lines: {
      type: 'text',
      label: { fr: 'Détail des paiements', en: 'Payment details' },
      names: { list: 'detail_paiements' },
    },
  },
  balanceExportNames,
);
