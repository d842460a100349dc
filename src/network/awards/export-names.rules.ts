import type { ExportNames } from '#kit/fields/export-names.ts';

export const awardExportNames: ExportNames = {
  beneficiaire: { fr: 'Bénéficiaire', en: 'Beneficiary' },
  territoire: {
    fr: 'Territoire labellisé',
    en: 'Labelled territory',
    values: { _ailleurs: { fr: 'Ailleurs', en: 'Elsewhere' } },
  },
  rattachement: {
    fr: 'Rattachement',
    en: 'Matched by',
    values: {
      doubt: { fr: 'À choisir', en: 'To be chosen' },
      office: { fr: 'Choix du programme', en: 'Office' },
      applicant: { fr: 'Équipe du territoire', en: 'Applicant' },
      siren: { fr: 'SIREN', en: 'SIREN' },
      commune: { fr: 'Commune', en: 'Town' },
      none: { fr: 'Aucun', en: 'None' },
    },
  },
  possibles: { fr: 'Territoires possibles', en: 'Possible territories' },
  lieu: { fr: 'Lieu déclaré', en: 'Place given' },
  date: { fr: 'Date d’attribution', en: 'Award date' },
  engage: { fr: 'Engagé', en: 'Committed' },
  net: { fr: 'Payé net', en: 'Net paid' },
  siren: { fr: 'SIREN', en: 'SIREN' },
  enveloppe: { fr: 'Enveloppe', en: 'Budget' },
};
