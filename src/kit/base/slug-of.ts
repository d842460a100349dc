import { spelled, withoutMarks } from './text.ts';

/** Lower-case ASCII words joined by hyphens. Other letters are dropped, as in the addresses of organisations made by earlier releases. */
export function unspelledWords(text: string): string {
  return withoutMarks(text)
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
}

/** The same with œ, ß, ø and the like spelled out. It may be empty, and has no length limit. */
export function slugWords(text: string): string {
  return unspelledWords(spelled(text));
}

/** An address made from a title: ASCII, lower case, hyphens, at most 80 characters, never empty. */
export function slugOf(title: string): string {
  return slugKey(spelled(title));
}

/** A slug that is computed again to find a stored record. Its result must never change, so it spells only œ. */
export function slugKey(title: string): string {
  const slug = withoutMarks(title)
    .toLowerCase()
    .replace(/œ/g, 'oe')
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, 80)
    .replace(/^-+|-+$/g, '');
  return slug === '' ? 'note' : slug;
}
