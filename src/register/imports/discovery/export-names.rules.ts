// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const findingExportNames = {
  entreprise: { fr: 'Entreprise', en: 'Company' },
  type: {
    fr: 'Type',
    en: 'Type',
    values: {
      cancellation: { fr: 'Annonce annulée ou rectifiée', en: 'Notice cancelled or corrected' },
      insolvency: { fr: 'Procédure collective', en: 'Insolvency proceedings' },
      ruling: { fr: 'Autre décision de justice', en: 'Other court decision' },
      closure: { fr: 'Fermeture', en: 'Closure' },
      company: { fr: 'Nouvelle entreprise', en: 'New company' },
      turnover: { fr: 'Chiffre d’affaires', en: 'Turnover' },
    },
  },
  detail: { fr: 'Détail', en: 'Details' },
  date: { fr: 'Date', en: 'Date' },
  effectif: {
    fr: 'Effectif',
    en: 'Headcount',
    values: {
      none: { fr: 'Sans salarié ou effectif non connu', en: 'No employees, or headcount not known' },
      micro: { fr: '1 à 9 salariés', en: '1 to 9 employees' },
      small: { fr: '10 à 49 salariés', en: '10 to 49 employees' },
      medium: { fr: '50 à 249 salariés', en: '50 to 249 employees' },
      large: { fr: '250 salariés et plus', en: '250 employees or more' },
    },
  },
  source: { fr: 'Source', en: 'Source' },
  consultation: { fr: 'Date de consultation', en: 'Date retrieved' },
  etat: {
    fr: 'État',
    en: 'Status',
    values: {
      waiting: { fr: 'À examiner', en: 'To review' },
      dismissed: { fr: 'Écartées', en: 'Dismissed' },
    },
  },
} as const satisfies ExportNames;
