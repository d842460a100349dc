import type { Said } from '#kit/base/i18n.ts';
import type { FigureGroup } from '#register/actors/publishing/rules.ts';

export const selectedFigureWords = {
  action: { fr: 'Chiffres publics ou confidentiels', en: 'Public or confidential figures' },
  lead: {
    fr: 'Un chiffre confidentiel n’est visible que par votre équipe. Ce qu’une entreprise a elle-même déclaré confidentiel le reste.',
    en: 'Only your team can see a confidential figure. What a company itself declared confidential stays so.',
  },
  who: { fr: 'Qui peut voir ces chiffres ?', en: 'Who can see these figures?' },
  which: { fr: 'Quels chiffres ?', en: 'Which figures?' },
  counts: {
    fr: (open: number, hidden: number) => `Publics : ${open}. Confidentiels : ${hidden}.`,
    en: (open: number, hidden: number) => `Public: ${open}. Confidential: ${hidden}.`,
  },
  publishable: {
    fr: 'Chiffres que vous pouvez publier, selon les types et l’année choisis',
    en: 'Figures that you can publish, within the chosen types and year',
  },
  year: { fr: 'Année', en: 'Year' },
  everyYear: { fr: 'Toutes les années déjà saisies', en: 'All years entered so far' },
  reports: {
    fr: 'Les rapports annuels déjà publiés ne changent pas.',
    en: 'Annual reports that are already published do not change.',
  },
  versions: {
    fr: (numbers: string) =>
      `Ces versions des données ouvertes ont été publiées depuis la saisie de ces chiffres. Elles gardent ceux qui étaient publics : n° ${numbers}.`,
    en: (numbers: string) =>
      `These open-data versions were published after these figures were entered. They keep those that were public: no. ${numbers}.`,
  },
  save: { fr: 'Enregistrer', en: 'Save' },
} as const;

export const figureGroupNames: Readonly<Record<FigureGroup, Said>> = {
  accounts: { fr: 'Chiffre d’affaires et autres comptes', en: 'Turnover and other accounts' },
  headcount: { fr: 'Effectif', en: 'Headcount' },
  funding: {
    fr: 'Levées de fonds, subventions, dettes et sorties',
    en: 'Funding rounds, grants, debt and exits',
  },
  others: { fr: 'Autres chiffres', en: 'Other figures' },
};

export const selectedFigureRefusals = {
  VISIBILITY_MISSING: {
    fr: 'Choisissez qui peut voir ces chiffres.',
    en: 'Choose who can see these figures.',
  },
  GROUP_MISSING: { fr: 'Cochez au moins un type de chiffres.', en: 'Tick at least one type of figure.' },
  NOTHING_TO_CHANGE: {
    fr: 'Aucun chiffre à modifier : ils sont déjà ainsi, ou l’entreprise les a déclarés confidentiels.',
    en: 'No figure to change: they are already set this way, or the company declared them confidential.',
  },
} as const satisfies Record<string, Said>;
