import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatPeriod } from '#kit/dates/period.ts';
import type { Content, Draft, Measure, SectionKey } from './rules.ts';

export const sectionTitles: Readonly<Record<SectionKey, Said>> = {
  introduction: { fr: 'Édito', en: 'Foreword' },
  targets: { fr: 'Cibles et résultats', en: 'Targets and results' },
  highlights: { fr: 'Faits marquants', en: 'Highlights' },
  plan: { fr: 'Bilan du projet', en: 'Review of the project' },
  findings: { fr: 'Ce qui distingue le territoire', en: 'What sets the territory apart' },
  companies: { fr: 'Entreprises', en: 'Companies' },
  map: { fr: 'Sur la carte', en: 'On the map' },
  jobs: { fr: 'Emplois et chiffre d’affaires', en: 'Jobs and turnover' },
  funding: { fr: 'Levées de fonds', en: 'Fundraising' },
  members: { fr: 'Adhérents', en: 'Members' },
  events: { fr: 'Événements', en: 'Events' },
  missions: { fr: 'À l’international', en: 'Abroad' },
  survey: { fr: 'Enquête annuelle', en: 'Annual survey' },
  cohort: { fr: 'Les champions de l’année', en: 'Champions of the year' },
  results: { fr: 'Depuis le label', en: 'Since the label' },
  goals: { fr: 'Objectifs et engagements', en: 'Goals and commitments' },
  outlook: { fr: 'Perspectives', en: 'Outlook' },
};

const narrowTitles = {
  headcount: { fr: 'Emplois', en: 'Jobs' },
  turnover: { fr: 'Chiffre d’affaires', en: 'Turnover' },
  goals: { fr: 'Objectifs', en: 'Goals' },
  commitments: { fr: 'Engagements', en: 'Commitments' },
} as const;

const communityTitle: Said = { fr: 'Communauté', en: 'Community' };

/** A section that has two subjects is named after the one that it shows, if it shows only one. */
export function sectionTitle(section: SectionKey, shown: readonly Pick<Measure, 'key'>[]): Said {
  if (section === 'members' && shown.some(({ key }) => key === 'subscribers')) return communityTitle;
  const titleOf = ({ key }: Pick<Measure, 'key'>): Said => {
    if (section === 'jobs') return narrowTitles[key.startsWith('turnover') ? 'turnover' : 'headcount'];
    if (section === 'goals')
      return narrowTitles[['kept', 'commitments'].includes(key) ? 'commitments' : 'goals'];
    return sectionTitles[section];
  };
  const [only, other] = new Set(shown.map(titleOf));
  return only && !other ? only : sectionTitles[section];
}

export const reportWords = {
  reports: { fr: 'Rapports annuels', en: 'Annual reports' },
  title: { fr: (year: number) => `Rapport annuel ${year}`, en: (year: number) => `Annual report ${year}` },
  periodTitle: { fr: (period: string) => `Rapport ${period}`, en: (period: string) => `Report ${period}` },
  periodFileName: { fr: 'rapport', en: 'report' },
  draft: { fr: 'Brouillon', en: 'Draft' },
  edition: {
    fr: (number: number, day: string) => `Édition ${number} du ${day}`,
    en: (number: number, day: string) => `Edition ${number}, dated ${day}`,
  },
  pdf: { fr: 'Télécharger le PDF', en: 'Download the PDF' },
  docx: { fr: 'Télécharger le DOCX', en: 'Download the DOCX' },
  fileName: { fr: 'rapport-annuel', en: 'annual-report' },
} as const;

export function reportTitle({ year, period }: Pick<Content, 'year' | 'period'>, lang: Lang): string {
  return period ? reportWords.periodTitle[lang](formatPeriod(period, lang)) : reportWords.title[lang](year);
}

export function draftTitle({ year, settings }: Omit<Draft, 'key'>, lang: Lang): string {
  return reportTitle({ year, period: settings.period }, lang);
}
