import type { Lang } from '#kit/base/i18n.ts';

export type Phrases = Readonly<Record<string, readonly [fr: string, en: string]>>;

export function phraseIn(phrases: Phrases, key: string, lang: Lang): string | null {
  return phrases[key]?.[lang === 'fr' ? 0 : 1] ?? null;
}
