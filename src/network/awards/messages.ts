import { counted } from '#kit/base/grammar.ts';

export const awardWords = {
  title: { fr: 'Aides par territoire', en: 'Awards by territory' },
  lead: {
    fr: 'Une aide compte pour le territoire labellisé dont l’annuaire public contient le SIREN du bénéficiaire, sinon pour celui de sa commune, sinon « ailleurs ». En cas de doute, vous choisissez. Le payé net déduit les remboursements.',
    en: 'An award counts for the labelled territory whose public directory has the beneficiary’s SIREN, or else for the one that covers its town, or else as “elsewhere”. Where there is a doubt, you choose. Net paid deducts repayments.',
  },
  count: {
    fr: (count: number) => counted(count, 'fr', 'aide'),
    en: (count: number) => counted(count, 'en', 'award'),
  },
  task: {
    fr: (count: number) => `Choisir le territoire de ${counted(count, 'fr', 'aide')}`,
    en: (count: number) => `Choose the territory of ${counted(count, 'en', 'award')}`,
  },
  none: { fr: 'Aucune aide', en: 'No awards' },
  noneHint: {
    fr: 'Les aides attribuées ou importées apparaîtront ici.',
    en: 'Awards appear here once they are made or imported.',
  },
  beneficiary: { fr: 'Bénéficiaire', en: 'Beneficiary' },
  territory: { fr: 'Territoire labellisé', en: 'Labelled territory' },
  basis: { fr: 'Rattachement', en: 'Matched by' },
  candidates: { fr: 'Territoires possibles', en: 'Possible territories' },
  typed: { fr: 'Lieu déclaré', en: 'Place given' },
  day: { fr: 'Attribuée le', en: 'Awarded on' },
  envelope: { fr: 'Fonds', en: 'Fund' },
  committed: { fr: 'Engagé', en: 'Committed' },
  net: { fr: 'Payé net', en: 'Net paid' },
  elsewhere: { fr: 'Ailleurs', en: 'Elsewhere' },
  proposed: {
    fr: 'Le territoire proposé, pour chaque aide qui n’en a qu’un',
    en: 'The proposed territory, for each award that has only one',
  },
  confirmProposed: { fr: 'Confirmer les territoires proposés', en: 'Confirm the proposed territories' },
  automatic: { fr: 'Revenir au rattachement automatique', en: 'Go back to automatic matching' },
  choose: { fr: 'Choisir le territoire', en: 'Choose the territory' },
  save: { fr: 'Enregistrer', en: 'Save' },
  real: { fr: 'Voir les aides réelles', en: 'Show real awards' },
  rehearsal: { fr: 'Voir les aides fictives', en: 'Show fictitious awards' },
} as const;

export const basisNames = {
  doubt: { fr: 'À choisir', en: 'To be chosen' },
  office: { fr: 'Choix du programme', en: 'The office’s choice' },
  applicant: { fr: 'Équipe du territoire', en: 'The territory’s team' },
  siren: { fr: 'SIREN', en: 'SIREN' },
  commune: { fr: 'Commune', en: 'Town' },
  none: { fr: 'Aucun', en: 'No match' },
} as const;
