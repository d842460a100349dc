// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const introductionExportNames = {
  organisation: { fr: 'Organisation', en: 'Organisation' },
  demandeur: { fr: 'Demandeur', en: 'Requested by' },
  structure: { fr: 'Organisation du demandeur', en: 'Their organisation' },
  courriel: { fr: 'Adresse électronique', en: 'E-mail address' },
  message: { fr: 'Message', en: 'Message' },
  date: { fr: 'Date', en: 'Date' },
  etat: {
    fr: 'État',
    en: 'Status',
    values: {
      waiting: { fr: 'En attente', en: 'Waiting' },
      forwarded: { fr: 'Transmise', en: 'Forwarded' },
      declined: { fr: 'Refusée', en: 'Declined' },
      unsent: { fr: 'Acceptée, sans envoi', en: 'Accepted, not sent' },
      withdrawn: { fr: 'Retirée', en: 'Withdrawn' },
    },
  },
  etape: {
    fr: 'Étape',
    en: 'Stage',
    values: {
      team: { fr: 'Chez l’équipe', en: 'With the team' },
      company: { fr: 'En attente de réponse', en: 'Awaiting an answer' },
      accepted: { fr: 'Acceptée', en: 'Accepted' },
      declined: { fr: 'Déclinée', en: 'Declined' },
      refused: { fr: 'Non transmise', en: 'Not forwarded' },
      withdrawn: { fr: 'Retirée', en: 'Withdrawn' },
      closed: { fr: 'Close sans réponse', en: 'Closed without an answer' },
    },
  },
  suite: {
    fr: 'Suite',
    en: 'Outcome',
    values: {
      nothing: { fr: 'Rien', en: 'Nothing' },
      meeting: { fr: 'Rendez-vous', en: 'Meeting' },
      contract: { fr: 'Contrat', en: 'Contract' },
      investment: { fr: 'Investissement', en: 'Investment' },
      unknown: { fr: 'Inconnue', en: 'Unknown' },
    },
  },
  mission: { fr: 'Mission', en: 'Mission' },
  origine: {
    fr: 'Origine',
    en: 'Origin',
    values: { visitor: { fr: 'Visiteur', en: 'Visitor' }, team: { fr: 'Équipe', en: 'Team' } },
  },
} as const satisfies ExportNames;
