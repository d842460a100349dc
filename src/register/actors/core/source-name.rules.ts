import { de } from '#kit/base/grammar.ts';
import { sha256 } from '#kit/base/ids.ts';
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

/** A source as open data and the public API give it. A stored key that spells the file's name is replaced too. */
export function publicSource(source: FactSource): FactSource {
  const title = sourceName(source);
  if (title === source.title) return source;
  const namesFile = source.slug.startsWith(newSlug(source.title, new Set()));
  return { ...source, title, slug: namesFile ? `liste-${sha256(source.slug).slice(0, 8)}` : source.slug };
}
