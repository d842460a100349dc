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

export const targetWords = {
  label: { fr: 'Résultats au regard des cibles', en: 'Results against targets' },
  head: [
    { fr: 'Indicateur', en: 'Indicator' },
    { fr: 'Cible', en: 'Target' },
    { fr: 'Résultat', en: 'Result' },
    { fr: 'Atteinte', en: 'Reached' },
  ],
  unknown: { fr: 'non connu', en: 'not known' },
  declared: { fr: 'déclaré par l’équipe', en: 'stated by the team' },
  beside: { fr: (target: string) => `cible\u00a0: ${target}`, en: (target: string) => `target: ${target}` },
  definition: {
    fr: 'L’atteinte est le résultat divisé par la cible. Un résultat que l’équipe n’a pas déclaré elle-même a sa propre note.',
    en: '“Reached” is the result divided by the target. A result that the team did not state itself has its own note.',
  },
  perimeter: { fr: 'Période du rapport.', en: 'The report’s period.' },
  source: { fr: 'Cibles saisies par l’équipe', en: 'Targets entered by the team' },
} as const;
