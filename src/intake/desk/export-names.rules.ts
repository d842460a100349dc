// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const deskExportNames = {
  completude: {
    fr: 'Complétude',
    en: 'Completeness',
    values: {
      unchecked: { fr: 'À vérifier', en: 'To check' },
      incomplete: { fr: 'Incomplet', en: 'Incomplete' },
      complete: { fr: 'Complet', en: 'Complete' },
    },
  },
  demandes: { fr: 'Demandes ouvertes', en: 'Open requests' },
  'rang-jury': { fr: 'Rang du jury', en: 'Jury rank' },
  'moyenne-jury': { fr: 'Moyenne du jury', en: 'Jury mean' },
  'rang-premier-tour': { fr: 'Rang au premier tour', en: 'First-round rank' },
  'moyenne-premier-tour': { fr: 'Moyenne au premier tour', en: 'First-round mean' },
  attente: { fr: 'Position en liste d’attente', en: 'Position on the waiting list' },
  identifiant: { fr: 'Identifiant du dossier', en: 'Application ID' },
} as const satisfies ExportNames;

export const ownerExportNames = {
  dossier: { fr: 'Dossier', en: 'Application' },
  candidat: { fr: 'Candidat', en: 'Applicant' },
  identifiant: { fr: 'Identifiant du dossier', en: 'Application ID' },
} as const satisfies ExportNames;
