// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const companyExportNames = {
  entreprise: { fr: 'Entreprise', en: 'Company' },
  resultat: {
    fr: 'Résultat',
    en: 'Result',
    values: {
      in: { fr: 'Retenue', en: 'Selected' },
      undecided: { fr: 'Indécise', en: 'Undecided' },
      out: { fr: 'Non retenue', en: 'Not selected' },
    },
  },
  motif: { fr: 'Motif', en: 'Reason' },
  decision: {
    fr: 'Décision',
    en: 'Decision',
    values: {
      in: { fr: 'Choix de l’équipe', en: 'Picked by the team' },
      out: { fr: 'Écartée par l’équipe', en: 'Set aside by the team' },
      rules: { fr: 'Selon les règles', en: 'By the rules' },
    },
  },
} as const satisfies ExportNames;
