// The team's choice of how an organisation counts in the territory's figures. Without one, its town and its size decide.
import type { Said } from '#kit/base/i18n.ts';

export const countingKey = 'counting';

export const countingPath = '/territoire/decompte';

export const countingLabel: Said = { fr: 'Compte dans le territoire', en: 'Counts in the territory' };

export const countingChoices = {
  whole: { fr: 'Oui, en entier', en: 'Yes, in full' },
  local_site: { fr: 'Site local seulement', en: 'Local site only' },
  no: { fr: 'Non', en: 'No' },
  /** As without a choice, except that it does not count while its town is unknown. */
  by_town: { fr: 'Selon sa commune, une fois connue', en: 'By its town, once known' },
} as const satisfies Record<string, Said>;

export type Counting = keyof typeof countingChoices;
