// Tags are the values of the own columns that are named so. A list often spreads them over several.
import type { Said } from '#kit/base/i18n.ts';
import { plainWords } from '#kit/base/text.ts';
import { partsOf } from './taxonomy.rules.ts';

export const tagKey = 'tag';
export const tagLabel: Said = { fr: 'Mots-clés', en: 'Tags' };
export const deepTech = { code: 'deeptech', label: { fr: 'Deep tech', en: 'Deep tech' } } as const;

/** « Mots-clés », "Tags 2", « mot_clé_5 ». Not « Tags internes ». */
export function holdsTags(heading: string, type: string): boolean {
  return (
    ['text', 'choice', 'choices'].includes(type) &&
    /^(?:mots? ?clef?s?|key ?words?|(?:hash)?tags?|etiquettes?)(?: ?\d+)*$/.test(plainWords(heading))
  );
}

/** The same in each spelling: "deep tech", « Deep-Tech », « #DeepTechs ». */
export function tagCode(text: string): string {
  return plainWords(text)
    .replaceAll(' ', '')
    .replace(/^deeptech(?:s|nolog(?:y|ies?))$/, deepTech.code)
    .slice(0, 100);
}

/** The tags that these texts list, by code, each as it is first written. */
export function tagsIn(texts: readonly string[]): Map<string, string> {
  const tags = new Map<string, string>();
  for (const name of texts.flatMap((text) => partsOf(text))) {
    const code = tagCode(name);
    if (code !== '' && !tags.has(code)) tags.set(code, name);
  }
  return tags;
}
