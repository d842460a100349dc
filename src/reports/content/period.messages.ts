import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';

/** They replace the definitions that name the year. */
export const periodDefinitions: Readonly<Record<string, Said>> = {
  created: {
    fr: 'Entreprises du territoire dont la date de création est dans la période.',
    en: 'Companies in the territory whose founding date is in the period.',
  },
  round: {
    fr: 'Levées publiques connues en euros, dont la date est dans la période.',
    en: 'Public rounds known in euros, whose date is in the period.',
  },
  fundsByStage: {
    fr: 'Levées publiques de la période connues en euros, selon le stade indiqué par leur source.',
    en: 'The period’s public rounds known in euros, by the stage that their source gives.',
  },
  largestRounds: {
    fr: 'Les plus grandes levées publiques de la période connues en euros, dix au plus.',
    en: 'Up to ten of the period’s largest public rounds known in euros.',
  },
  events: {
    fr: 'Événements publiés qui ont commencé dans la période, hors annulations.',
    en: 'Published events that started during the period, excluding cancelled events.',
  },
  missions: {
    fr: 'Missions commencées dans la période, hors annulations.',
    en: 'Missions that started during the period, excluding cancelled ones.',
  },
};

export const periodWords = {
  wholeYear: { fr: (year: number) => `année ${year} entière`, en: (year: number) => `whole of ${year}` },
  yearSoFar: { fr: (year: number) => `année ${year} en cours`, en: (year: number) => `${year} so far` },
  vague: {
    fr: (count: number) => `hors ${counted(count, 'fr', 'autre')} dont la date est trop imprécise`,
    en: (count: number) => `leaving out ${counted(count, 'en', 'other')} whose date is too vague`,
  },
  introductions: {
    fr: 'Demandes faites dans la période, comptées une fois par organisation sollicitée.',
    en: 'Requests made during the period, counted once for each organisation asked.',
  },
  monthsCounted: {
    fr: (count: number) => `Mois entiers de la période où les visites sont comptées\u00a0: ${count}`,
    en: (count: number) => `Whole months of the period in which views were counted: ${count}`,
  },
} as const;

export const formerTargetWords = {
  target: { fr: (value: string) => `cible de ${value}`, en: (value: string) => `target of ${value}` },
  amount: { fr: (value: string) => `cible de ${value}\u00a0€`, en: (value: string) => `target of €${value}` },
  result: {
    fr: (value: string) => `résultat de ${value} (déclaré par l’équipe)`,
    en: (value: string) => `result of ${value} (stated by the team)`,
  },
} as const;
