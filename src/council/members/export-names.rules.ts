// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const memberExportNames = {
  nom: { fr: 'Membre', en: 'Member' },
  siege: { fr: 'Siège', en: 'Seat' },
  groupe: { fr: 'Groupe', en: 'Group' },
  depuis: { fr: 'Depuis le', en: 'Since' },
  fin: { fr: 'Ne siège plus à partir du', en: 'No longer a member from' },
  suppleant: { fr: 'Suppléant', en: 'Substitute' },
  courriel: { fr: 'Adresse électronique', en: 'E-mail' },
  commune: { fr: 'Commune', en: 'Commune' },
} as const satisfies ExportNames;
