import { de } from '#kit/base/grammar.ts';
import type { FactSource } from '../core/actor.rules.ts';

const fileName = /\.(csv|tsv|txt|xls[xm]?|ods|json)$/i;

/** What a publication calls a source. A file imported without a title is stored under its file name, which tells a reader nothing. */
export function sourceName({
  title,
  publisher,
  url,
}: Pick<FactSource, 'title' | 'publisher' | 'url'>): string {
  return url === null && fileName.test(title) ? `Liste ${de(publisher)}` : title;
}
