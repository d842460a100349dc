import { counted } from '#kit/base/grammar.ts';
import { formatNumber } from '#kit/base/numbers.ts';

export const startWords = {
  byHand: { fr: 'Choisir vous-même', en: 'Choose them yourself' },
  byHandHint: {
    fr: 'Cochez des entreprises dans le tableau, puis cliquez sur « Nommer champions ».',
    en: 'Tick companies in the table, then click “Name as champions”.',
  },
  openTable: { fr: 'Cocher dans le tableau', en: 'Tick in the table' },
  table: { fr: 'Organisations', en: 'Organisations' },
  pickTitle: { fr: 'Nommer des champions', en: 'Name champions' },
  pickLead: {
    fr: 'Le site les présentera comme le choix de l’équipe. Rien n’est publié à cette étape.',
    en: 'The site will present them as the team’s choice. Nothing is published at this step.',
  },
  companies: { fr: 'Entreprises', en: 'Companies' },
  reason: { fr: 'Pourquoi ces entreprises ?', en: 'Why these companies?' },
  reasonHint: { fr: 'Une phrase, qui sera publique.', en: 'One sentence, which will be public.' },
  leftOut: {
    fr: (names: string) =>
      `Seule une entreprise en activité et visible sur le site peut être nommée. Non proposées : ${names}.`,
    en: (names: string) =>
      `Only an active company that is shown on the site can be named. Left out: ${names}.`,
  },
  tickSome: {
    fr: (most: number) => `Cochez de 1 à ${most} entreprises dans le tableau.`,
    en: (most: number) => `Tick between 1 and ${most} companies in the table.`,
  },
  next: { fr: 'Vérifier avant de publier', en: 'Check before publishing' },
  proposed: { fr: 'Vos champions', en: 'Your champions' },
  accept: { fr: 'Publier ces champions', en: 'Publish these champions' },
  otherRanking: { fr: 'Choisir autrement', en: 'Choose another way' },
  byRanking: { fr: 'Partir d’un classement', en: 'Start from a ranking' },
  byRankingHint: {
    fr: 'Les premières entreprises par les fonds levés, les emplois ou la croissance.',
    en: 'The top companies by funds raised, jobs or growth.',
  },
  openRankings: { fr: 'Voir les classements', en: 'See the rankings' },
  ranking: { fr: 'Classement', en: 'Ranking' },
  places: { fr: 'Nombre de champions', en: 'Number of champions' },
  coverage: {
    fr: (known: number, all: number) =>
      `chiffre connu pour ${counted(known, 'fr', 'entreprise')} sur ${formatNumber(all, 'fr')}`,
    en: (known: number, all: number) =>
      `known for ${formatNumber(known, 'en')} of ${counted(all, 'en', 'company', 'companies')}`,
  },
  noFigure: {
    fr: (title: string) => `${title} : aucune entreprise n’a ce chiffre.`,
    en: (title: string) => `${title}: no company has this figure.`,
  },
  noRanking: {
    fr: 'Il faut des chiffres pour classer les entreprises.',
    en: 'Companies cannot be ranked without figures.',
  },
  importFigures: { fr: 'Importer des chiffres', en: 'Import figures' },
} as const;
