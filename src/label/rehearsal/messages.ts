import type { Claim } from './rules.ts';
import { wave } from './rules.ts';

/** What the rehearsed candidatures say of themselves. Answers of a file are in the language of its team. */
export const waveWords = {
  title: {
    fr: (name: string) => `${name} (essai)`,
    en: (name: string) => `${name} (test)`,
  },
  about: wave.about,
  opened: wave.opened,
  organisation: (number: number, name: string) => `Territoire ${number} (fictif), pour ${name}`,
  lead: (number: number) => `Porteur ${number} (fictif)`,
  blank: wave.blank,
  claim: ({ said, source }: Claim) =>
    `Ce que le dossier avançait, selon ${source.name} : ${said}. Ni le périmètre ni la date de ces chiffres ne sont connus. Source : ${source.url}`,
} as const;

/** What the office of a demonstration reads about rehearsing the first wave. */
export const wavePageWords = wave.page;
