// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const memberFieldExportNames = {
  organisation: { fr: 'Organisation', en: 'Organisation' },
  name: { fr: 'Nom de la personne', en: 'Person’s name' },
  email: { fr: 'Adresse électronique', en: 'E-mail address' },
  year: { fr: 'Année', en: 'Year' },
  category: { fr: 'Catégorie', en: 'Category' },
  duesCents: { fr: 'Cotisation', en: 'Dues' },
  paid: {
    fr: 'Paiement',
    en: 'Payment',
    values: {
      yes: { fr: 'Payée', en: 'Paid' },
      no: { fr: 'Non payée', en: 'Not paid' },
      part: { fr: 'Payée en partie', en: 'Partly paid' },
    },
  },
  paidOn: { fr: 'Date du paiement', en: 'Payment date' },
  paymentMethod: { fr: 'Moyen de paiement', en: 'Payment method' },
  paymentReference: { fr: 'Référence du paiement', en: 'Payment reference' },
  partPaidCents: { fr: 'Paiement partiel reçu', en: 'Part payment received' },
} as const satisfies ExportNames;

export const balanceExportNames = {
  paidCents: { fr: 'Montant payé', en: 'Amount paid' },
  dueCents: { fr: 'Reste à payer', en: 'Outstanding' },
  surplusCents: { fr: 'Trop-perçu', en: 'Overpaid' },
  lines: { fr: 'Détail des paiements', en: 'Payment details' },
} as const satisfies ExportNames;

export const memberExportNames = {
  adherent: { fr: 'Adhérent', en: 'Member' },
} as const satisfies ExportNames;
