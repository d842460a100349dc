import type { Lang } from '#kit/base/i18n.ts';
import { metrics } from '../metrics/catalogue.rules.ts';
import { yearsRead } from '../metrics/measure.rules.ts';
import type { MissingFact } from './missing-facts.rules.ts';

export const missingWords = {
  title: { fr: 'Données à compléter pour décider', en: 'Data needed for a decision' },
  note: {
    fr: 'La plus utile en premier. Vous pouvez aussi retenir ou écarter des entreprises vous-même, dans la liste.',
    en: 'The most useful comes first. You can also pick or set aside companies yourself, in the list.',
  },
  fact: { fr: 'Donnée manquante', en: 'Missing data' },
  lacking: { fr: 'Indécises concernées', en: 'Undecided companies affected' },
  settles: { fr: 'Tranchées par cette seule donnée', en: 'Decided by this alone' },
  fill: { fr: 'Pour la compléter', en: 'To fill it in' },
  table: { fr: 'Saisir dans le tableau', en: 'Enter in the table' },
  survey: { fr: 'Envoyer une enquête', en: 'Send a survey' },
  import: { fr: 'Importer un fichier', en: 'Import a file' },
  assess: { fr: 'Évaluer chaque entreprise', en: 'Assess each company' },
  byTerritories: {
    fr: 'À saisir par l’équipe de chaque territoire',
    en: 'For each territory’s team to enter',
  },
} as const;

/** « Chiffre d’affaires (2023 à 2025) ». `year` is the last closed financial year. */
export function missingFactName({ metric, facts }: MissingFact, year: number, lang: Lang): string {
  const name = metrics[metric].name[lang];
  const years = [...facts].flatMap((fact) => yearsRead(fact, year));
  if (years.length === 0) return name;
  const [first, last] = [Math.min(...years), Math.max(...years)];
  return `${name} (${first === last ? first : `${first} ${lang === 'fr' ? 'à' : 'to'} ${last}`})`;
}
