import type { Said } from '#kit/base/i18n.ts';
import type { Completeness } from './rules.ts';

export const completenessNames: Readonly<Record<Completeness, Said>> = {
  unchecked: { fr: 'À vérifier', en: 'To check' },
  incomplete: { fr: 'Incomplet', en: 'Incomplete' },
  complete: { fr: 'Complet', en: 'Complete' },
};

export const completenessWords = {
  completeness: { fr: 'Vérification du dossier', en: 'Application check' },
  check: { fr: 'Vérifier si le dossier est complet', en: 'Check that the application is complete' },
  outcome: { fr: 'Résultat de la vérification', en: 'Result of the check' },
  outcomeHint: {
    fr: 'Si le dossier est incomplet, le candidat reçoit la liste des éléments manquants. S’il est complet, les demandes de pièces sont closes.',
    en: 'If the application is incomplete, the applicant is sent the list of missing items. If it is complete, the requests for documents are closed.',
  },
  save: { fr: 'Enregistrer la vérification', en: 'Save the check' },
  isComplete: { fr: 'Le dossier est complet', en: 'The application is complete' },
  accept: { fr: 'Déclarer le dossier complet', en: 'Mark as complete' },
  missingItems: { fr: 'Éléments manquants', en: 'Missing items' },
  otherMissing: { fr: 'Autres éléments manquants', en: 'Other missing items' },
  onePerLine: { fr: 'Un élément par ligne.', en: 'One item per line.' },
  said: { fr: 'Message à l’équipe', en: 'Message to the team' },
  due: { fr: 'Date limite pour compléter', en: 'Deadline for the missing items' },
  refuse: { fr: 'Demander les éléments manquants', en: 'Request the missing items' },
} as const;

export const completenessRefusals = {
  MISSING_ITEM_REQUIRED: {
    fr: 'Indiquez au moins un élément manquant.',
    en: 'Enter at least one missing item.',
  },
  ITEM_UNKNOWN: { fr: 'Ce point ne figure pas dans l’appel.', en: 'This item is not in the call.' },
} as const;
