import type { Lang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { reportTitle, reportWords } from './messages.ts';
import type { Edition } from './rules.ts';

/** The report's title, with the edition's number and day. */
export function editionName({ content, number, publishedAt }: Edition, lang: Lang): string {
  return `${reportTitle(content, lang)} (${reportWords.edition[lang](number, formatDay(publishedAt, lang))})`;
}
