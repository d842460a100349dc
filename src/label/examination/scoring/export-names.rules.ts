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
  rang_label: { fr: 'Rang pour ce label', en: 'Rank for this label', isLast: true },
} as const satisfies ExportNames;

/** For the columns that the ranking shares with the office's list. */
export const requestExportNames = {
  label: { fr: 'Label demandé', en: 'Label applied for', isLast: true },
  regles: {
    fr: 'Règles de l’appel',
    en: 'Rules of the call',
    isLast: true,
    values: {
      broken: { fr: 'Règles non respectées', en: 'Rules not met' },
      unknown: { fr: 'Règles non vérifiables', en: 'Rules that cannot be checked' },
      kept: { fr: 'Règles respectées', en: 'Rules met' },
    },
  },
  'regles-non-respectees': { fr: 'Règles non respectées', en: 'Rules not met', isLast: true },
  'regles-non-verifiables': {
    fr: 'Règles non vérifiables',
    en: 'Rules that cannot be checked',
    isLast: true,
  },
  'regles-respectees': { fr: 'Règles respectées', en: 'Rules met', isLast: true },
  'avis-comite': {
    fr: 'Avis du comité',
    en: 'Committee’s opinion',
    isLast: true,
    values: {
      favourable: { fr: 'Favorable', en: 'Favourable' },
      favourable_with_reservations: { fr: 'Favorable avec réserves', en: 'Favourable with reservations' },
      back_to_co_construction: { fr: 'Dossier à retravailler', en: 'Sent back for further work' },
      unfavourable: { fr: 'Défavorable', en: 'Unfavourable' },
    },
  },
} as const satisfies ExportNames;
