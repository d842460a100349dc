import type { Said } from '#kit/base/i18n.ts';

/** The page that defines every published figure. Its text is docs/guides/figures.LANG.md. */
export const methodPath = '/territoire/guide?guide=figures';

export function isMethodPage(path: string, query: URLSearchParams): boolean {
  return `${path}?guide=${query.get('guide')}` === methodPath;
}

/** The headings that pages link to. An anchor is the slug of its heading. */
export const methodSections = {
  territory: { fr: 'Qui compte', en: 'Who counts' },
  headcount: { fr: 'Emplois et tranches', en: 'Jobs and brackets' },
  amounts: { fr: 'Fonds et chiffre d’affaires', en: 'Funds and turnover' },
  years: { fr: 'Quelle année', en: 'Which year' },
  report: { fr: 'Le rapport annuel', en: 'The annual report' },
  change: { fr: 'Évolution et cibles', en: 'Change and targets' },
  cohorts: { fr: 'Champions et lauréats', en: 'Champions and winners' },
  network: { fr: 'Le réseau', en: 'The network' },
  results: { fr: 'Les résultats du programme', en: 'Programme results' },
  money: { fr: 'Financements', en: 'Money' },
  accelerators: { fr: 'Accélérateurs', en: 'Accelerators' },
  missions: { fr: 'Missions', en: 'Missions' },
  origins: { fr: 'Origine et devenir des entreprises', en: 'Origins and outcomes of companies' },
} as const satisfies Record<string, Said>;

export type MethodSection = keyof typeof methodSections;
