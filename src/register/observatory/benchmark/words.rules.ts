import type { Said } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { inBoth } from '../findings/model/finding.rules.ts';

export function numberText(value: number): Said {
  return inBoth((lang) => formatNumber(value, lang, 0));
}

export function rankText(rank: number): Said {
  const suffix = { one: 'st', two: 'nd', few: 'rd' }[
    new Intl.PluralRules('en', { type: 'ordinal' }).select(rank) as 'one'
  ];
  const { fr, en } = numberText(rank);
  return { fr: `${fr}${rank === 1 ? 'er' : 'e'}`, en: `${en}${suffix ?? 'th'}` };
}

/** `of` is the French after « le nombre ». */
export const subjects = {
  startups: {
    name: { fr: 'Start-up de la liste', en: 'Start-ups in the list' },
    many: { fr: 'start-up', en: 'start-ups' },
    of: 'de start-up',
  },
  companies: {
    name: { fr: 'Entreprises de la liste', en: 'Companies in the list' },
    many: { fr: 'entreprises', en: 'companies' },
    of: 'd’entreprises',
  },
  funded: {
    name: { fr: 'Entreprises financées de la liste', en: 'Funded companies in the list' },
    many: { fr: 'entreprises financées', en: 'funded companies' },
    of: 'd’entreprises financées',
  },
  organisations: {
    name: { fr: 'Organisations de la liste', en: 'Organisations in the list' },
    many: { fr: 'organisations', en: 'organisations' },
    of: 'd’organisations',
  },
} as const;

export const levels = {
  epci: { fr: 'intercommunalités', en: 'groups of towns' },
  commune: { fr: 'communes', en: 'towns' },
  department: { fr: 'départements', en: 'départements' },
} as const;

export const benchmarkWords = {
  territory: { fr: 'Le territoire', en: 'The territory' },
  unranked: { fr: 'hors classement', en: 'not ranked' },
  wholeList: { fr: 'Toute la liste', en: 'Whole list' },
  invented: {
    fr: 'Chiffres inventés pour l’exemple\u00a0: ils ne décrivent aucun lieu réel.',
    en: 'These figures were invented for the example, and describe no real place.',
  },
} as const;
