// Programs read these headings and values: add to them, and never reword one.

import type { Said } from '#kit/base/i18n.ts';
import type { ExportNames } from '#kit/fields/export-names.ts';

export const scoreExportNames = {
  rang: { fr: 'Rang', en: 'Rank' },
  moyenne: { fr: 'Moyenne', en: 'Mean' },
  avis: { fr: 'Avis', en: 'Reviews' },
  jures: { fr: 'Jurés prévus', en: 'Jurors assigned' },
  ecart: { fr: 'Écart', en: 'Spread' },
  basse: { fr: 'Note la plus basse', en: 'Lowest score' },
  haute: { fr: 'Note la plus haute', en: 'Highest score' },
} as const satisfies ExportNames;

export const rankingExportNames = {
  dossier: { fr: 'Dossier', en: 'Application' },
  corrigee: { fr: 'Moyenne corrigée', en: 'Corrected mean' },
  rang_corrige: { fr: 'Rang corrigé', en: 'Corrected rank' },
  candidat: { fr: 'Candidat', en: 'Applicant' },
  commentaires: { fr: 'Commentaires', en: 'Comments' },
} as const satisfies ExportNames;

export function criterionExportName(name: string, weight: string): Said {
  return { fr: `${name} (×${weight})`, en: `${name} (×${weight})` };
}

export function spreadExportName(name: string): Said {
  return { fr: `Écart : ${name}`, en: `Spread: ${name}` };
}

export const abstentionsExportName: Said = { fr: 'Abstentions', en: 'Abstentions' };

export const passMarkExportName: Said = { fr: 'Seuil', en: 'Pass mark' };

export const passMarkExportValues = {
  passes: { fr: 'franchi', en: 'passed' },
  belowMark: { fr: 'non franchi', en: 'not passed' },
} as const;
