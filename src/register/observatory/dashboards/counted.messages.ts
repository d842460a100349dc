import { counted } from '#kit/base/grammar.ts';

export const countedWords = {
  keyFigures: { fr: 'Chiffres clés', en: 'Key figures' },
  companiesOn: {
    fr: (day: string) => `Entreprises au ${day}`,
    en: (day: string) => `Companies on ${day}`,
  },
  companyCount: {
    fr: (count: number) => counted(count, 'fr', 'entreprise'),
    en: (count: number) => counted(count, 'en', 'company', 'companies'),
  },
  perimeter: { fr: (name: string) => `Périmètre : ${name}.`, en: (name: string) => `Area: ${name}.` },
  jobsTotal: { fr: (sum: string) => `Total : ${sum}`, en: (sum: string) => `Total: ${sum}` },
  included: { fr: 'Entreprises comptées', en: 'Companies counted' },
  town: { fr: 'Commune', en: 'Town' },
  value: { fr: 'Valeur non comptée', en: 'Value not counted' },
  apart: { fr: 'Comptés à part', en: 'Counted separately' },
  apartLead: {
    fr: 'Ces organisations restent dans l’annuaire, mais n’entrent pas dans ce total.',
    en: 'These organisations stay in the directory, but are not part of this total.',
  },
  largeRule: {
    fr: (from: number) =>
      `Un grand employeur est une ETI ou une grande entreprise, ou une entreprise dont le plus ancien effectif connu atteint ${from} salariés.`,
    en: (from: number) =>
      `A large employer is listed as a large company, or had at least ${from} employees in its earliest known headcount.`,
  },
  change: { fr: 'Modifier qui compte dans le territoire', en: 'Change who counts in the territory' },
  notTerritory: {
    fr: 'Ces totaux additionnent toutes les organisations affichées, écoles et effectifs mondiaux compris.',
    en: 'These totals add up every organisation shown, including schools and worldwide headcounts.',
  },
  seeTerritory: { fr: 'Voir les chiffres du territoire', en: 'See the territory’s figures' },
} as const;
