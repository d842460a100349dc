// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const applicationExportNames = {
  projet: { fr: 'Projet', en: 'Project' },
  beneficiaire: { fr: 'Bénéficiaire', en: 'Beneficiary' },
  appel: { fr: 'Appel', en: 'Call' },
  etat: {
    fr: 'État',
    en: 'Status',
    values: {
      filed: { fr: 'Déposé', en: 'Submitted' },
      proposed: { fr: 'Instruit', en: 'Reviewed' },
      refused: { fr: 'Refusé', en: 'Refused' },
      withdrawn: { fr: 'Retiré', en: 'Withdrawn' },
      awarded: { fr: 'Attribué', en: 'Awarded' },
      running: { fr: 'En cours', en: 'In progress' },
      cancelled: { fr: 'Annulé', en: 'Cancelled' },
      closed: { fr: 'Soldé', en: 'Completed' },
    },
  },
  attendu: { fr: 'Prochaine étape', en: 'Next step' },
  depot: { fr: 'Déposée le', en: 'Submitted on' },
  decision: { fr: 'Décision le', en: 'Decided on' },
  demande: { fr: 'Montant demandé', en: 'Amount requested' },
  engage: { fr: 'Engagé', en: 'Committed' },
  paye: { fr: 'Payé', en: 'Paid' },
  livres: {
    fr: 'Comptes',
    en: 'Accounts',
    values: {
      real: { fr: 'Réels', en: 'Real' },
      rehearsal: { fr: 'D’essai', en: 'Practice' },
    },
  },
  pays: { fr: 'Pays', en: 'Country' },
  immatriculation: { fr: 'Numéro d’immatriculation', en: 'Registration number' },
  declare: { fr: 'Dépenses déclarées', en: 'Claimed costs' },
  ecarte: { fr: 'Dépenses écartées', en: 'Rejected costs' },
  retenu: { fr: 'Dépenses retenues', en: 'Accepted costs' },
  etape: {
    fr: 'Étape attendue',
    en: 'Step awaited',
    values: {
      convention: { fr: 'Convention à vérifier', en: 'Agreement to check' },
      rapport: { fr: 'Rapport à examiner', en: 'Report to review' },
      cloture: { fr: 'Solde à dégager', en: 'Balance to release' },
    },
  },
  rembourse: { fr: 'Remboursé', en: 'Repaid' },
  definitive: { fr: 'Aide définitive', en: 'Final amount of the award' },
} as const satisfies ExportNames;
