import type { ComponentChildren, VNode } from 'preact';
import type { Lang } from '../base/i18n.ts';
import { fictitiousMark, isFictitiousName, withoutFictitiousMark } from '../formats/fictitious.ts';

export const fictitiousKey = {
  fr: 'Sur cette page, les noms en italique sont fictifs.',
  en: 'Names in italics on this page are fictitious.',
} as const;

/** An invented name is in italics, and only screen readers get its mark. Its list needs a `FictitiousKey`. */
export function listedName(name: string): ComponentChildren {
  if (!isFictitiousName(name)) return name;
  return (
    <i>
      {withoutFictitiousMark(name)}
      <span class="visually-hidden">{fictitiousMark.exec(name)?.[0]}</span>
    </i>
  );
}

export function FictitiousKey({ names, lang }: { names: readonly string[]; lang: Lang }): VNode | null {
  return names.some(isFictitiousName) ? <small class="fictitious-key">{fictitiousKey[lang]}</small> : null;
}

/** A page keeps the key of its first list. */
export function withOneFictitiousKey(markup: string): string {
  let seen = 0;
  return markup.replace(/<small class="fictitious-key">.*?<\/small>/g, (key) => (seen++ === 0 ? key : ''));
}
