// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const inboxExportNames = {
  organisation: { fr: 'Organisation', en: 'Organisation' },
  origine: {
    fr: 'Origine',
    en: 'Origin',
    values: {
      corrections: { fr: 'Correction', en: 'Correction' },
      chiffres: { fr: 'Chiffre proposé', en: 'Proposed figure' },
      personnes: { fr: 'Personne à confirmer', en: 'Person to confirm' },
      acces: { fr: 'Accès d’une entreprise', en: 'Company access' },
      ajouts: { fr: 'Demande d’ajout', en: 'Request to be listed' },
      'mises-en-relation': { fr: 'Mise en relation', en: 'Introduction' },
      enquetes: { fr: 'Réponse à l’enquête', en: 'Survey answer' },
      logos: { fr: 'Logo', en: 'Logo' },
      liens: { fr: 'Lien', en: 'Link' },
      doublons: { fr: 'Doublon', en: 'Duplicate' },
      sirene: { fr: 'Mise à jour Sirene', en: 'Sirene update' },
      'donnees-ouvertes': { fr: 'Données ouvertes', en: 'Open data' },
    },
  },
  objet: { fr: 'Objet', en: 'Subject' },
  type: {
    fr: 'Type de proposition',
    en: 'Type of proposal',
    values: {
      cancellation: { fr: 'Annonce annulée ou rectifiée', en: 'Notice cancelled or corrected' },
      insolvency: { fr: 'Procédure collective', en: 'Insolvency proceedings' },
      ruling: { fr: 'Autre décision de justice', en: 'Other court decision' },
      closure: { fr: 'Fermeture', en: 'Closure' },
      company: { fr: 'Nouvelle entreprise', en: 'New company' },
      turnover: { fr: 'Chiffre d’affaires', en: 'Turnover' },
      ceased: { fr: 'Cessées', en: 'Closed' },
      masked: { fr: 'Passées en diffusion partielle', en: 'Now partly confidential' },
      reopened: { fr: 'De nouveau actives', en: 'Active again' },
      moved: { fr: 'Déménagées', en: 'Moved' },
      renamed: { fr: 'Renommées', en: 'Renamed' },
      activity: { fr: 'Changement d’activité', en: 'Change of activity' },
      recoded: { fr: 'Passage à une autre nomenclature', en: 'Change of classification' },
      later: { fr: 'Remises à plus tard', en: 'Postponed' },
    },
  },
  auteur: { fr: 'Proposé par', en: 'Proposed by' },
  etat: {
    fr: 'Décision',
    en: 'Decision',
    values: {
      accepted: { fr: 'Accepté', en: 'Accepted' },
      amended: { fr: 'Modifié et accepté', en: 'Amended and accepted' },
      refused: { fr: 'Refusé', en: 'Refused' },
      undone: { fr: 'Décision annulée', en: 'Decision undone' },
    },
  },
  motif: { fr: 'Motif', en: 'Reason' },
  par: { fr: 'Par', en: 'By' },
  date: { fr: 'Date', en: 'Date' },
} as const satisfies ExportNames;
