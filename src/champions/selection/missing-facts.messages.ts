import type { Lang } from '#kit/base/i18n.ts';
import { metrics } from '../metrics/catalogue.rules.ts';
import { type MissingFact, yearsNeeded } from './missing-facts.rules.ts';

export const missingWords = {
  title: { fr: 'Données à compléter pour décider', en: 'Data needed for a decision' },
  note: {
    fr: 'La plus utile en premier. Vous pouvez aussi retenir ou écarter des entreprises vous-même, dans l’onglet « Entreprises examinées ».',
    en: 'The most useful comes first. You can also pick or set aside companies yourself, in the “Companies examined” tab.',
  },
  fact: { fr: 'Donnée manquante', en: 'Missing data' },
  lacking: { fr: 'Entreprises en suspens concernées', en: 'Pending companies affected' },
  settles: { fr: 'Tranchées par cette seule donnée', en: 'Decided by this alone' },
  fill: { fr: 'Pour la compléter', en: 'To fill it in' },
  table: { fr: 'Saisir dans le tableau', en: 'Enter in the table' },
  sendSurvey: {
    fr: (year: number) => `Envoyer l’enquête ${year}`,
    en: (year: number) => `Send the ${year} survey`,
  },
  reopenSurvey: {
    fr: (year: number) => `L’enquête ${year} est close : la prolonger`,
    en: (year: number) => `The ${year} survey is closed: extend it`,
  },
  createSurvey: {
    fr: (year: number) => `Aucune enquête ne porte sur ${year} : en créer une`,
    en: (year: number) => `No survey covers ${year}: create one`,
  },
  notAsked: {
    fr: 'Aucune enquête ouverte ne la demande : voir les enquêtes',
    en: 'No open survey asks for it: see the surveys',
  },
  import: { fr: 'Importer un fichier', en: 'Import a file' },
  assess: { fr: 'Évaluer chaque entreprise', en: 'Assess each company' },
  byTerritories: {
    fr: 'À saisir par l’équipe de chaque territoire',
    en: 'For each territory’s team to enter',
  },
} as const;

/** « Chiffre d’affaires (2023 à 2025) ». `year` is the last closed financial year. */
export function missingFactName(fact: MissingFact, year: number, lang: Lang): string {
  const name = metrics[fact.metric].name[lang];
  const years = yearsNeeded(fact, year);
  if (years.length === 0) return name;
  const [first, last] = [Math.min(...years), Math.max(...years)];
  return `${name} (${first === last ? first : `${first} ${lang === 'fr' ? 'à' : 'to'} ${last}`})`;
}
