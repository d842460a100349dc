// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const tableExportNames = {
  id: { fr: 'Identifiant de la fiche', en: 'Profile ID' },
  kind: { fr: 'Type d’acteur', en: 'Type of organisation' },
  'headcount_{year}': { fr: 'Effectif {year}', en: 'Headcount {year}' },
  turnover: { fr: 'Chiffre d’affaires {year}', en: 'Turnover {year}' },
  'turnover_{year}': { fr: 'Chiffre d’affaires {year}', en: 'Turnover {year}' },
  'raised_{year}': { fr: 'Fonds levés {year}', en: 'Funds raised {year}' },
  funds_raised: { fr: 'Fonds levés', en: 'Funds raised' },
  headcount_brackets: { fr: 'Tranche d’effectif', en: 'Headcount bracket' },
  contact: { fr: 'Contact principal', en: 'Main contact' },
  contact_email: { fr: 'E-mail du contact', en: 'Contact e-mail' },
  contact_phone: { fr: 'Téléphone du contact', en: 'Contact phone' },
  'member_{year}': { fr: 'Adhérent {year}', en: 'Member {year}' },
  'member_category_{year}': { fr: 'Catégorie {year}', en: 'Category {year}' },
  'dues_{year}': { fr: 'Cotisation {year}', en: 'Dues {year}' },
  'dues_paid_{year}': { fr: 'Paiement {year}', en: 'Payment {year}' },
  follow_up: { fr: 'Prochain rappel', en: 'Next follow-up' },
  follow_up_owner: { fr: 'Rappel confié à', en: 'Follow-up owner' },
  last_reminder: { fr: 'Dernière relance', en: 'Last reminder' },
  version: { fr: 'Version (ne pas modifier)', en: 'Version (do not edit)' },
} as const satisfies ExportNames;
