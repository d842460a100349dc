import type { Said } from '#kit/base/i18n.ts';

/** What an expert may know, and a dossier ask for: the first two are those of J6.7, the others follow the criteria C1 to C5 (F1.7). */
export const expertises = {
  finance: { fr: 'Finance', en: 'Finance' },
  territoire: { fr: 'Territoire', en: 'Territory' },
  entrepreneuriat: { fr: 'Entrepreneuriat', en: 'Entrepreneurship' },
  strategie: { fr: 'Stratégie', en: 'Strategy' },
  lieux: { fr: 'Lieux et réseaux', en: 'Venues and networks' },
  international: { fr: 'International', en: 'International' },
} as const satisfies Readonly<Record<string, Said>>;

export type Expertise = keyof typeof expertises;
export const expertiseKeys = Object.keys(expertises) as readonly Expertise[];

/** What every dossier asks for unless the office says otherwise: somebody who knows money, somebody who knows territories. */
export const usualNeeds: readonly Expertise[] = ['finance', 'territoire'];

/** The expertises ticked in a form, whose fields are `expertise-<key>`. */
export function tickedExpertises(values: Readonly<Record<string, string>>): Expertise[] {
  return expertiseKeys.filter((key) => values[`expertise-${key}`] === 'yes');
}

/** Their names in order; one that a version to come added is shown as it is. */
export function expertiseNames(keys: readonly string[], lang: 'fr' | 'en'): string {
  return keys.map((key) => (key in expertises ? expertises[key as Expertise][lang] : key)).join(', ');
}
