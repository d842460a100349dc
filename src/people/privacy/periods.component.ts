import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Purpose } from '#kit/context/purposes.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { retentionWords } from './messages.ts';
import {
  followedSearchRetention,
  introductionRetention,
  type Retention,
  undoDays,
  contactRetentionYears as years,
} from './retention.rules.ts';

interface RetentionLine {
  readonly title: string;
  readonly text: string;
  readonly purposes: readonly Purpose[];
}

function line(title: string, text: string, ...purposes: readonly Purpose[]): RetentionLine {
  return { title, text, purposes };
}

/** Every period in force, with the purposes that it applies to. */
export function retentionLines(retention: Retention, lang: Lang): RetentionLine[] {
  const w = inLang(retentionWords, lang);
  const { mailDays, withdrawnFileDays: fileDays, callDays, fixed = [] } = retention;
  return [
    line(w.mail, mailDays === null ? w.mailUnlimited : w.mailKept(mailDays), 'mail'),
    line(
      w.files,
      fileDays === null ? w.filesUnlimited : w.filesKept(fileDays),
      'publishing',
      'calls',
      'labels',
    ),
    line(w.calls, callDays === null ? w.filesUnlimited : w.callsKept(callDays), 'calls', 'jury'),
    line(w.contacts, w.contactsKept(years), 'contacts'),
    line(w.requests, w.requestsKept(years, undoDays), 'contacts'),
    line(w.members, w.membersKept(years), 'members'),
    line(w.events, w.eventsKept(years), 'events'),
    line(w.surveys, w.surveysKept(years), 'surveys'),
    line(
      w.introductions,
      w.introductionsKept(introductionRetention.months, introductionRetention.unconfirmedDays),
      'introductions',
    ),
    line(
      w.followedSearches,
      w.followedSearchesKept(followedSearchRetention.months, followedSearchRetention.unconfirmedDays),
      'alerts',
    ),
    line(w.history, w.historyKept(undoDays), 'publishing'),
    ...fixed.map(({ about, days, purpose }) =>
      line(about[lang], w.daysKept(days), ...(purpose ? [purpose] : [])),
    ),
    line(w.photos, w.photosKept, 'publishing'),
  ];
}

/** On an upgraded instance, says from when the periods run. */
export function retentionStart({ countedFrom }: Retention, lang: Lang): string | null {
  return countedFrom && retentionWords.countedFrom[lang](formatDay(countedFrom, lang));
}
