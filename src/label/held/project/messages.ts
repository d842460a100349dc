import type { Said } from '#kit/base/i18n.ts';
import type { ActionState } from '../../model/progress.rules.ts';

export const actionStateNames = {
  upcoming: { fr: 'À venir', en: 'Not started' },
  underWay: { fr: 'En cours', en: 'Under way' },
  late: { fr: 'En retard', en: 'Late' },
  done: { fr: 'Terminée', en: 'Done' },
  dropped: { fr: 'Abandonnée', en: 'Dropped' },
  silent: { fr: 'Sans nouvelles', en: 'No news' },
} as const satisfies Record<ActionState, Said>;

export const newsWords = {
  state: { fr: 'État', en: 'Status' },
  expectedEnd: { fr: 'Fin attendue', en: 'Expected end' },
  spent: {
    fr: (year: number) => `Dépensé en ${year}, en euros`,
    en: (year: number) => `Spent in ${year}, in euros`,
  },
  planned: { fr: (value: string) => `Prévu : ${value}`, en: (value: string) => `Planned: ${value}` },
  result: { fr: (wording: string) => `Résultat : ${wording}`, en: (wording: string) => `Result: ${wording}` },
  aimed: { fr: (value: string) => `Cible : ${value}`, en: (value: string) => `Target: ${value}` },
  text: { fr: 'Nouvelles', en: 'News' },
} as const;

export const newsRefusals = {
  DROPPED_WITHOUT_REASON: {
    fr: 'Dites pourquoi l’action est abandonnée.',
    en: 'Say why the action is dropped.',
  },
} as const;
