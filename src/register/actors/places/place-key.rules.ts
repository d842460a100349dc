import { plainText } from '#kit/base/text.ts';

/** A place's whole name as it is compared: lower-case words without accents, and « St » written out. */
export function placeKey(name: string): string {
  return plainText(name)
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .replace(/\bst(e?)\b(?= \S)/g, 'saint$1')
    .trim();
}
