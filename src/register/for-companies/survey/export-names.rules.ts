// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const invitationExportNames = {
  organisation: { fr: 'Organisation', en: 'Organisation' },
  contact: { fr: 'Contact', en: 'Contact' },
  courriel: { fr: 'Adresse électronique', en: 'E-mail address' },
  etat: {
    fr: 'État',
    en: 'Status',
    values: {
      failed: { fr: 'Courriel non remis', en: 'Email not delivered' },
      unsent: { fr: 'Non envoyée', en: 'Not sent' },
      sent: { fr: 'Sans réponse', en: 'No answer yet' },
      answered: { fr: 'Réponse reçue', en: 'Answered' },
      unsubscribed: { fr: 'Adresse désabonnée', en: 'Unsubscribed' },
      revoked: { fr: 'Lien désactivé', en: 'Link revoked' },
    },
  },
  envoi: { fr: 'Dernier envoi', en: 'Last sent' },
  lien: { fr: 'Lien', en: 'Link' },
} as const satisfies ExportNames;

export const answerExportNames = {
  organisation: { fr: 'Organisation', en: 'Organisation' },
  etat: {
    fr: 'État',
    en: 'Status',
    values: {
      waiting: { fr: 'En attente', en: 'Pending' },
      accepted: { fr: 'Acceptée', en: 'Accepted' },
      refused: { fr: 'Refusée', en: 'Refused' },
      replaced: { fr: 'Autre réponse retenue', en: 'Another answer used' },
    },
  },
  auteur: { fr: 'Saisie par', en: 'Entered by' },
  courriel: { fr: 'Adresse électronique', en: 'E-mail address' },
  date: { fr: 'Date', en: 'Date' },
  headcount: { fr: 'Effectif {year}', en: 'Headcount {year}' },
  turnover: { fr: 'Chiffre d’affaires {year} (€)', en: 'Turnover {year} (€)' },
  raised: { fr: 'Fonds levés en {year} (€)', en: 'Funds raised in {year} (€)' },
  confidentiel: { fr: 'Réponses confidentielles', en: 'Confidential answers' },
  fiche: {
    fr: 'Modifications de l’organisation',
    en: 'Organisation changes',
    values: {
      logo: { fr: 'Logo', en: 'Logo' },
    },
  },
  corrections: { fr: 'Réponses de l’entreprise avant correction', en: 'Company’s answers before correction' },
} as const satisfies ExportNames;
