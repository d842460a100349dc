export const languages = ['fr', 'en'] as const;
export type Lang = (typeof languages)[number];

/** One thing said in both languages. A string cannot exist in one only: the type refuses it. */
export type Said<T = string> = { readonly fr: T; readonly en: T };

/** A typed text. With `lang`, it was written in English alone, which `fr` repeats. */
export type WrittenText = Said & { readonly lang?: 'en' };

type Words = Readonly<Record<string, Said<unknown>>>;
export type InLang<W extends Words> = { readonly [K in keyof W]: W[K] extends Said<infer T> ? T : never };

/**
 * Picks one language out of a module's words: `const w = inLang(words, visit.lang)`, then `w.title` or `w.count(3)`.
 * Words are strings, or functions where a number or a name comes in.
 */
export function inLang<W extends Words>(words: W, lang: Lang): InLang<W> {
  const known = picked[lang].get(words) as InLang<W> | undefined;
  if (known) return known;
  const own = Object.fromEntries(Object.entries(words).map(([key, said]) => [key, said[lang]])) as InLang<W>;
  picked[lang].set(words, own);
  return own;
}

// Every part of every page asks for its words: they are picked once, and never change.
const picked: Readonly<Record<Lang, WeakMap<Words, unknown>>> = { fr: new WeakMap(), en: new WeakMap() };

/** The address in a language: French at the root, English below /en. */
export function addressIn(lang: Lang, path: string): string {
  if (lang === 'fr') return path;
  // A page of another Totem site.
  if (path.startsWith('http')) return path.replace(/^https?:\/\/[^/]+/, '$&/en');
  return path === '/' ? '/en' : `/en${path}`;
}

/** For a `lang` attribute: French, when an English reader gets the French text. Forms store it for an English text left blank. */
export function untranslated(text: Said, lang: Lang): Lang | undefined {
  return lang === 'en' && text.en === text.fr ? 'fr' : undefined;
}

/** A text that is stored in one language, in both: translated while it is still one of the `ready` texts that Totem offered. */
export function readyOrTyped(text: string, ready: readonly Said[]): Said {
  return ready.find(({ fr, en }) => text === fr || text === en) ?? { fr: text, en: text };
}
