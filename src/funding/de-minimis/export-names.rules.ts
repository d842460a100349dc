// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const aidExportNames = {
  beneficiaire: { fr: 'Bénéficiaire', en: 'Beneficiary' },
  identifiant: { fr: 'SIREN ou identifiant étranger', en: 'SIREN or foreign identifier' },
  projet: { fr: 'Projet', en: 'Project' },
  montant: { fr: 'Montant', en: 'Amount' },
  octroi: { fr: 'Date d’octroi', en: 'Date granted' },
  autorite: { fr: 'Autorité d’octroi et financeur', en: 'Granting authority and funder' },
  'siret-autorite': { fr: 'SIRET de l’autorité d’octroi', en: 'Granting authority’s SIRET' },
  gestionnaire: { fr: 'Gestionnaire', en: 'Manager' },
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
  nace: { fr: 'Secteur (code NACE)', en: 'Sector (NACE code)' },
  reglement: {
    fr: 'Règlement',
    en: 'Regulation',
    values: {
      name: { fr: '(UE) {text}', en: '(EU) {text}' },
    },
  },
  enveloppe: { fr: 'Enveloppe', en: 'Budget' },
  echeance: { fr: 'À déclarer au plus tard le', en: 'Declare by' },
  etat: {
    fr: 'État',
    en: 'Status',
    values: {
      late: { fr: 'En retard', en: 'Overdue' },
      due: { fr: 'À déclarer', en: 'To declare' },
      changed: { fr: 'À mettre à jour', en: 'To update' },
      declared: { fr: 'Déclarée', en: 'Declared' },
    },
  },
  declaration: { fr: 'Date de la déclaration', en: 'Date declared' },
  numero: { fr: 'Numéro de l’aide', en: 'Aid number' },
  'version-nace': { fr: 'Version de la NACE', en: 'NACE version' },
  equivalent: { fr: 'Équivalent-subvention brut', en: 'Gross grant equivalent' },
} as const satisfies ExportNames;
