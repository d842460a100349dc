import type { Said } from '#kit/base/i18n.ts';
import { daysBetween, type PlainDate } from '#kit/dates/calendar.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { letterLinkKind } from '../link-kind.rules.ts';
import { isSilent, type TeamLetter } from '../requests/rules.ts';

/** The day by which letters are needed. */
export interface LetterDeadline {
  readonly day: PlainDate;
  /** With the call's closing time, if it has one. */
  readonly text: Said;
  /** Negative once it has passed. */
  readonly daysLeft: number;
}

interface Closing {
  readonly closesOn: PlainDate;
  readonly closesAt: string | undefined;
  readonly text: Said;
}

/** The team's day while it is ahead and before the call's closing, or else that closing. */
export function deadlineOn(
  today: PlainDate,
  teamDay: PlainDate | null,
  closing: Closing | null,
): LetterDeadline | null {
  const isTeams = teamDay !== null && teamDay >= today && (closing === null || teamDay < closing.closesOn);
  const day = isTeams ? teamDay : closing?.closesOn;
  if (day === undefined) return null;
  const text =
    !isTeams && closing?.closesAt
      ? closing.text
      : { fr: formatPartialDate(day, 'fr'), en: formatPartialDate(day, 'en') };
  return { day, text, daysLeft: daysBetween(today, day) };
}

const linkDaysMax = 180;

/** A request's link outlasts the day that it announces. */
export function requestLifetime(deadline: LetterDeadline | null): { readonly days: number } {
  return {
    days: Math.min(linkDaysMax, Math.max(letterLinkKind.lifetime.days, (deadline?.daysLeft ?? 0) + 2)),
  };
}

/** Its recipient was mailed a later day, and could still meet this one. */
export function wasToldLater(request: TeamLetter, deadline: LetterDeadline | null): boolean {
  return (
    isSilent(request) &&
    deadline !== null &&
    deadline.daysLeft >= 0 &&
    (request.announcedDay ?? '') > deadline.day
  );
}
