import type { VNode } from 'preact';
import { formatPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Unknown } from '#kit/ui/fact.tsx';

/** A day, a month or a year, which may be unknown. */
export function Day({ visit, date }: { visit: Visit; date: PartialDate | null }): VNode {
  const text = formatPartialDate(date, visit.lang);
  return date === null ? <Unknown text={text} /> : <time datetime={date}>{text}</time>;
}
