// A visitor asks a question, in words that the page that answers it may not hold.
import type { Entry, ResultKind } from '#kit/context/public-pages.ts';
import { rankByWords, wordsOf } from '../work-search/ranking.rules.ts';

export interface Topic {
  /** What the page tells, in both languages. The synonyms of the workspace's search need not be repeated. */
  readonly words: string;
  /** The kind of record that the page lists. */
  readonly lists?: ResultKind;
  /** Only the records below this path, and only those that the question names. */
  readonly under?: string;
  /** The page has its own search, which takes the question's other words. */
  readonly isSearchable?: true;
}

/** By the path of a public page. Of two that answer as well, the first is preferred. */
const topics: Readonly<Record<string, Topic>> = {
  '/conseil/deliberations': {
    words: `conseil council vote voted votant abstention abstenu abstenir abstain abstained contre against opposé opposed
      unanimité unanimous majorité majority adopté adopted passed rejeté rejected décision décidé decided`,
    lists: 'deliberations',
  },
  '/conseil/seances': { words: 'séance ordre jour pv présent absent attendance débat debate' },
  '/conseil/membres': { words: 'élu siège siègent seat sits président maire mayor chair groupe' },
  '/financements': {
    words: `argent euro payé versé paid dépense dépensé spent spending coût coûte coûté cost budget aide subvention
      reçu touché received bénéficiaire beneficiary recipient financé finance funded impôt taxpayer public`,
    lists: 'aides',
  },
  '/champions': {
    words:
      'champion levée raised croissance growth growing fastest licorne unicorn scaleup réussite success biggest',
    isSearchable: true,
  },
  '/engagements': {
    words: 'promesse promis tenu respecté promise promised pledge pledged kept delivered retard late',
  },
  '/labels/reseau': {
    words: 'label labellisé labelled obtenu ville métropole capitale cities city',
    lists: 'pages',
    under: '/candidatures/',
  },
  '/appels': {
    words: 'candidater postuler apply demander ouvert open échéance éligible eligible critère criteria',
    lists: 'appels',
  },
  '/candidatures': { words: 'candidature soutien soutient soutenu support supporter backed' },
  '/programme': {
    words: 'résultat bilan impact efficace marche works objectif goal dirige pilote runs charge responsable',
  },
  '/chiffres': { words: 'chiffre nombre combien many emploi salarié' },
  '/acteurs': {
    words: 'annuaire entreprise carte laboratoire laboratory incubateur incubator investisseur investor',
  },
  '/agenda': { words: 'événement inscription inscrire register', lists: 'evenements' },
  '/international': { words: 'étranger abroad overseas export pays country mission' },
  '/territoire/missions': { words: 'étranger abroad overseas export pays country mission' },
  '/actualites': { words: 'actualité nouveauté', lists: 'actualites' },
  '/territoire/presse': { words: 'presse logo' },
  '/contact': { words: 'contact contacter joindre téléphone phone reach adresse address' },
  '/rapports-annuels': { words: 'rapport annuel annual activité' },
};

/** They shape a question, and name nothing. */
const questionWords = new Set(
  wordsOf(`quand pourquoi été était sera va vont fait eu il ya lors dernier dernière derniers dernières prochain
    prochaine prochains prochaines année liste voir trouver passé allé partent part
    when why most were been be will go goes going went got they there about on last latest next upcoming year
    list see show find happening`),
);

export interface Answer {
  readonly page: Entry;
  readonly topic: Topic;
  /** The typed words that this page does not account for. */
  readonly rest: readonly string[];
}

export interface Question {
  /** Best first. */
  readonly answers: readonly Answer[];
  /** The typed words that no page accounts for, such as a name or a sector. */
  readonly names: readonly string[];
}

const answersMax = 2;
const typedWordsMax = 12;
const shareOfBestMin = 0.6;

/** The pages that answer it. A word that few pages account for counts most. */
export function readQuestion(pages: readonly Entry[], query: string): Question {
  const known = Object.entries(topics).flatMap(([path, topic]) => {
    const page = pages.find((one) => one.path === path);
    return page
      ? { page, topic, title: `${page.title.fr} ${page.title.en}`, keywords: topic.words, text: '' }
      : [];
  });
  const typed = (query.match(/[\p{L}\p{N}]+(?:-ups?)?/gu) ?? [])
    .filter((word) => wordsOf(word).some((one) => !questionWords.has(one)))
    .slice(0, typedWordsMax)
    .map((word) => ({ word, holders: rankByWords(known, word) }));
  const scored = known
    .map((one) => ({
      ...one,
      score: typed.reduce((sum, { holders }) => sum + (holders.includes(one) ? 1 / holders.length : 0), 0),
      rest: typed.filter(({ holders }) => !holders.includes(one)).map(({ word }) => word),
    }))
    .sort((a, b) => b.score - a.score);
  const floor = (scored[0]?.score ?? 0) * shareOfBestMin;
  return {
    answers: scored.filter(({ score }) => score > 0 && score >= floor).slice(0, answersMax),
    names: typed.filter(({ holders }) => holders.length === 0).map(({ word }) => word),
  };
}
