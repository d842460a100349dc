// Programs read these headings and values: add to them, and never reword one.

import type { ExportNames } from '#kit/fields/export-names.ts';
import { projectExportNames } from '../core/export-names.rules.ts';

export const paymentExportNames = {
  beneficiaire: { fr: 'Bénéficiaire', en: 'Beneficiary' },
  projet: { fr: 'Projet', en: 'Project' },
  enveloppe: { fr: 'Enveloppe', en: 'Budget' },
  montant: { fr: 'Montant', en: 'Amount' },
  etat: {
    fr: 'État',
    en: 'Status',
    values: {
      payable: { fr: 'À payer', en: 'To pay' },
      prepared: { fr: 'À approuver', en: 'To approve' },
      approved: { fr: 'À envoyer', en: 'To send' },
      blocked: { fr: 'Bloqué', en: 'Blocked' },
      sent: { fr: 'Envoyé à la banque', en: 'Sent to the bank' },
      certified: { fr: 'Certificat établi', en: 'Certificate issued' },
      mandated: { fr: 'Mandaté', en: 'Payment warrant issued' },
      rejected: { fr: 'Rejeté', en: 'Rejected' },
      paid: { fr: 'Payé', en: 'Paid' },
      voided: { fr: 'Annulé', en: 'Cancelled' },
    },
  },
  depuis: { fr: 'Depuis le', en: 'Since' },
  reference: { fr: 'Référence bancaire', en: 'Bank reference' },
  mandat: { fr: 'Numéro du mandat', en: 'Warrant number' },
  'date-mandat': { fr: 'Date du mandat', en: 'Warrant date' },
  convention: {
    fr: 'Convention',
    en: 'Agreement',
    values: {
      checked: { fr: 'Vérifiée', en: 'Checked' },
      waiting: { fr: 'À vérifier', en: 'To check' },
      rejected: { fr: 'Refusée', en: 'Rejected' },
      missing: { fr: 'Non reçue', en: 'Not received' },
      amendment_missing: { fr: 'Avenant non reçu', en: 'Amendment not received' },
      unreviewed: { fr: 'Reçue', en: 'Received' },
      not_required: { fr: 'Non exigée', en: 'Not required' },
      imported: { fr: 'Aide importée', en: 'Imported award' },
    },
  },
  instrument: projectExportNames.instrument,
} as const satisfies ExportNames;
