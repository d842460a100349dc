// How a calendar or a feed words a sitting.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { CalendarEvent } from '#kit/formats/icalendar.ts';
import { councilWords } from '../model/messages.ts';
import type { CalendarSitting } from './calendar.rules.ts';
import { cancellationWords } from './messages.ts';

export function sittingEntry(lang: Lang, sitting: CalendarSitting, url: string): CalendarEvent {
  // What was sent never changes; that a sitting is cancelled, or was not held, for want of a quorum, is all a calendar learns.
  const noQuorum = sitting.closed?.held === 'not_held' ? sitting.closed.at : null;
  const notHeld = sitting.cancelled?.at ?? noQuorum;
  return {
    uid: `${sitting.id}@${new URL(url).hostname}`,
    sequence: notHeld === null ? 0 : 1,
    stamp: notHeld ?? sitting.sentAt,
    start: sitting.plannedAt,
    end: null,
    status: notHeld === null ? 'CONFIRMED' : 'CANCELLED',
    summary: `${sitting.assembly}${lang === 'fr' ? ' : ' : ': '}${titleOf(lang, sitting)}`,
    location: sitting.place,
    description: [...cancelledLines(lang, sitting), agendaLines(lang, sitting)].join('\n'),
    url,
  };
}

export function cancelledLines(lang: Lang, { cancelled }: CalendarSitting): string[] {
  const w = inLang(cancellationWords, lang);
  return cancelled === null ? [] : [`${w.cancelled}${lang === 'fr' ? ' : ' : ': '}${cancelled.reason}`];
}

export function agendaLines(lang: Lang, sitting: CalendarSitting): string {
  return sitting.items.map((item) => `${item.rank}. ${item.title[lang]}`).join('\n');
}

/** Outside our own pages too, fictitious members are said to be so. */
export function titleOf(lang: Lang, sitting: CalendarSitting): string {
  const title = sitting.title[lang];
  return sitting.members === 'fictitious' ? `${title} (${councilWords.fictitious[lang]})` : title;
}
