import type { Lang } from '#kit/base/i18n.ts';
import { timeZoneName } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';

/** For those who answer, who may be in another time zone. */
export function deadlineText(closesOn: string, lang: Lang): string {
  return `${formatPartialDate(closesOn, lang)} ${lang === 'fr' ? 'à' : 'at'} 23:59 (${timeZoneName(lang)})`;
}
