import type { Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { YearStatus } from '../model/year.rules.ts';

import { yearWords } from './years.messages.ts';

export function yearStatusText({ state, versions }: YearStatus, lang: Lang): string {
  if (state !== 'final') return yearWords[state][lang];
  return versions
    .map(({ on, reason }, rank) => {
      const day = formatPartialDate(on, lang);
      const text = rank === 0 ? yearWords.final[lang](day) : yearWords.corrected[lang](rank + 1, day);
      return reason ? `${text} (${reason.replace(/\.$/, '')}).` : `${text}.`;
    })
    .concat(yearWords.moneyFollowsBooks[lang])
    .join(' ');
}
