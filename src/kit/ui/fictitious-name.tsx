import type { ComponentChildren } from 'preact';
import { fictitiousMark, withoutFictitiousMark } from '../formats/fictitious.ts';

export const allFictitious = {
  fr: 'Tous ces noms sont fictifs.',
  en: 'All these names are fictitious.',
} as const;

/** Where the page says once that a whole list is invented, only screen readers get each name's mark. */
export function listedName(name: string, isSaidOnce: boolean): ComponentChildren {
  const mark = isSaidOnce && fictitiousMark.exec(name)?.[0];
  if (!mark) return name;
  return [
    withoutFictitiousMark(name),
    <span key="mark" class="visually-hidden">
      {mark}
    </span>,
  ];
}
