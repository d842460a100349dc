// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const rankingExportNames = {
  dossier: { fr: 'Dossier', en: 'Application' },
  experts: { fr: 'Groupe d’experts', en: 'Group of experts' },
  etat: {
    fr: 'État',
    en: 'Status',
    values: {
      summary_received: { fr: 'synthèse reçue', en: 'summary received' },
      invited: { fr: 'invitée à déposer un dossier', en: 'invited to apply' },
      draft: { fr: 'brouillon', en: 'draft' },
      filed: { fr: 'déposée', en: 'submitted' },
      to_complete: { fr: 'à compléter', en: 'incomplete' },
      co_construction: { fr: 'en co-construction', en: 'under review' },
      proposed: { fr: 'proposée par la Mission', en: 'proposed by the programme office' },
      in_committee: { fr: 'devant le comité', en: 'before the committee' },
      advised: { fr: 'avis rendu', en: 'opinion given' },
      labelled_trial: { fr: 'labellisée', en: 'label granted' },
      in_audit: { fr: 'en audit', en: 'under audit' },
      confirmed: { fr: 'confirmée', en: 'confirmed' },
      back_in_play: { fr: 'remise en jeu', en: 'up for renewal' },
      suspended: { fr: 'suspendue', en: 'suspended' },
      refused: { fr: 'refusée', en: 'refused' },
      not_confirmed: { fr: 'label retiré', en: 'label withdrawn' },
      expired: { fr: 'label expiré', en: 'label expired' },
      abandoned: { fr: 'abandonnée', en: 'withdrawn by the applicant' },
      closed: { fr: 'demande close', en: 'request closed' },
    },
  },
  corrigee: { fr: 'Note ajustée', en: 'Adjusted score' },
  intervalle: { fr: 'Intervalle à 95 %', en: '95% confidence interval' },
  rang_corrige: { fr: 'Rang ajusté', en: 'Adjusted rank' },
} as const satisfies ExportNames;
