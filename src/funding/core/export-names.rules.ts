// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const projectExportNames = {
  attribue: { fr: 'Montant attribué', en: 'Amount awarded' },
  cout: { fr: 'Coût total du projet', en: 'Total project cost' },
  description: { fr: 'Description du projet', en: 'Project description' },
  contact: { fr: 'Nom du contact', en: 'Contact name' },
  'courriel-contact': { fr: 'Courriel du contact', en: 'Contact email' },
  renonciation: { fr: 'Renonciation le', en: 'Declined on' },
  instrument: {
    fr: 'Instrument',
    en: 'Instrument',
    values: {
      grant: { fr: 'Subvention', en: 'Grant' },
      equity: { fr: 'Prise de participation', en: 'Equity' },
      loan: { fr: 'Prêt', en: 'Loan' },
      recoverable_advance: { fr: 'Avance récupérable', en: 'Recoverable advance' },
      guarantee: { fr: 'Garantie', en: 'Guarantee' },
    },
  },
} as const satisfies ExportNames;
