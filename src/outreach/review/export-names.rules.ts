// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const applicationExportNames = {
  entreprise: { fr: 'Entreprise', en: 'Company' },
  numero: { fr: 'Numéro', en: 'Number' },
  etat: {
    fr: 'État',
    en: 'Status',
    values: {
      draft: { fr: 'Brouillon', en: 'Draft' },
      filed: { fr: 'Déposée', en: 'Submitted' },
      chosen: { fr: 'Retenue', en: 'Chosen' },
      waiting: { fr: 'Sur liste d’attente', en: 'On the waiting list' },
      refused: { fr: 'Non retenue', en: 'Not chosen' },
      withdrawn: { fr: 'Retirée', en: 'Withdrawn' },
      renounced: { fr: 'Désistement', en: 'Place given up' },
    },
  },
  depot: { fr: 'Déposée le', en: 'Submitted on' },
  annuaire: {
    fr: 'Annuaire',
    en: 'Directory',
    values: {
      linked: { fr: 'Dans l’annuaire', en: 'In the directory' },
      doubt: { fr: 'À confirmer', en: 'To be confirmed' },
      outside: { fr: 'Hors annuaire', en: 'Not in the directory' },
    },
  },
  organisation: { fr: 'Organisation de l’annuaire', en: 'Organisation in the directory' },
} as const satisfies ExportNames;

export const contactExportName = { fr: 'Courriel du contact', en: 'Contact email' } as const;

export const registrationExportNames = {
  country: { fr: 'Pays', en: 'Country' },
  registration: { fr: 'Numéro d’immatriculation', en: 'Registration number' },
} as const;
