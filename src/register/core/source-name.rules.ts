import { de } from '#kit/base/grammar.ts';
import type { FactSource } from './actor.rules.ts';
import { newSlug } from './actor.rules.ts';

const fileName = /\.(csv|tsv|txt|xls[xm]?|ods|json|zip)$/i;

/** What a publication calls a source. A file imported without a title is stored under its file name, which tells a reader nothing. */
export function sourceName({
  title,
  publisher,
  url,
}: Pick<FactSource, 'title' | 'publisher' | 'url'>): string {
  return url === null && fileName.test(title) ? `Liste ${de(publisher)}` : title;
}

/** A source as open data and the public API give it. One whose key spells its file name was published so by a release, and stays as it was. */
export function publicSource(source: FactSource): FactSource {
  const title = sourceName(source);
  if (title === source.title || source.slug.startsWith(newSlug(source.title, new Set()))) return source;
  return { ...source, title };
}
