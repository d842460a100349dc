// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const fileExportNames = {
  nom: { fr: 'Dossier', en: 'Application' },
  porteur: { fr: 'Porteur', en: 'Lead organisation' },
  etat: {
    fr: 'État',
    en: 'Status',
    values: {
      summary_received: { fr: 'Synthèse reçue', en: 'Summary received' },
      invited: { fr: 'Invitée à déposer un dossier', en: 'Invited to apply' },
      draft: { fr: 'Brouillon', en: 'Draft' },
      filed: { fr: 'Déposée', en: 'Submitted' },
      to_complete: { fr: 'À compléter', en: 'Incomplete' },
      co_construction: { fr: 'En co-construction', en: 'Under review' },
      proposed: { fr: 'Proposée par la Mission', en: 'Proposed by the programme office' },
      in_committee: { fr: 'Devant le comité', en: 'Before the committee' },
      advised: { fr: 'Avis rendu', en: 'Opinion given' },
      labelled_trial: { fr: 'Labellisée', en: 'Label granted' },
      in_audit: { fr: 'En audit', en: 'Under audit' },
      confirmed: { fr: 'Confirmée', en: 'Confirmed' },
      back_in_play: { fr: 'Remise en jeu', en: 'Up for renewal' },
      suspended: { fr: 'Suspendue', en: 'Suspended' },
      refused: { fr: 'Refusée', en: 'Refused' },
      not_confirmed: { fr: 'Label retiré', en: 'Label withdrawn' },
      expired: { fr: 'Label expiré', en: 'Label expired' },
      abandoned: { fr: 'Abandonnée', en: 'Withdrawn by the applicant' },
      closed: { fr: 'Demande close', en: 'Request closed' },
    },
  },
  depuis: { fr: 'Depuis le', en: 'Since' },
  echeance: { fr: 'Prochaine étape', en: 'Next step' },
  'pour-le': { fr: 'Échéance', en: 'Due date' },
  interlocuteur: { fr: 'Interlocuteur', en: 'Contact' },
  demandes: { fr: 'Demandes ouvertes', en: 'Open requests' },
  'label-attribue': { fr: 'Label attribué', en: 'Label awarded', isLast: true },
} as const satisfies ExportNames;
