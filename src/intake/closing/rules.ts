// When a call closes, whatever its kind. See docs/reference/calls.md.
import type { Lang } from '#kit/base/i18n.ts';
import { isPlainDate, momentOf } from '#kit/dates/calendar.ts';
import { civilDay, timeZoneName } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';

export interface Closing {
  /** The last day; null for a call without one. */
  readonly closesOn: string | null;
  /** `12:00`, in the instance's time zone. Without it, the call closes at the end of its last day. */
  readonly closesAt?: string | null | undefined;
}

/** The closing hour itself is too late, as midnight is. An hour that the clocks skip closes the call when they go forward. */
export function hasClosed({ closesOn, closesAt }: Closing, at: Date): boolean {
  if (closesOn === null) return false;
  const today = civilDay(at);
  if (today !== closesOn || !closesAt) return today > closesOn;
  const nextHour = `${String(Number(closesAt.slice(0, 2)) + 1).padStart(2, '0')}:00`;
  const end = momentOf(closesOn, closesAt) ?? momentOf(closesOn, nextHour);
  return end !== null && at >= end;
}

/** An erratum, or leave to file late, may give more time, never less. */
export function laterClosing<One extends Closing>(first: One, second: One): One {
  const end = ({ closesOn, closesAt }: Closing): string =>
    `${closesOn ?? '9999-12-31'} ${closesAt || '24:00'}`;
  return end(second) > end(first) ? second : first;
}

/** Midnight is refused: people mean the end of the last day, and it would close the call at its start. */
export function closingHourFault({ closesOn, closesAt }: Closing): keyof typeof closingRefusals | null {
  if (!closesAt) return null;
  if (closesOn === null) return 'HOUR_WITHOUT_DAY';
  return closesAt === '00:00' ? 'CLOSES_AT_MIDNIGHT' : null;
}

/** Whether a correction moves the closing to a moment that has passed. The page asks before saving it. */
export function isMovedToPast(was: Closing, now: Closing, at: Date): boolean {
  const isMoved = now.closesOn !== was.closesOn || (now.closesAt ?? null) !== (was.closesAt ?? null);
  return isMoved && hasClosed(now, at);
}

/** « 30 novembre 2026 à 12:00 (heure de Paris) ». Without an hour, the last minute of the day. */
export function closingText({ closesOn, closesAt }: Closing, lang: Lang): string {
  const day = formatPartialDate(closesOn, lang);
  if (closesOn === null || !isPlainDate(closesOn)) return day;
  return `${day} ${lang === 'fr' ? 'à' : 'at'} ${closesAt || '23:59'} (${timeZoneName(lang)})`;
}

export const closingWords = {
  hour: { fr: 'Heure de clôture', en: 'Closing time' },
  hourHint: {
    fr: 'Par exemple 12:00, dans le fuseau horaire du site. Sans heure, l’appel ferme à la fin du dernier jour.',
    en: 'For example 12:00, in this site’s time zone. Without one, the call closes at the end of its last day.',
  },
  closes: { fr: 'L’appel ferme le {text}.', en: 'The call closes on {text}.' },
  closed: { fr: 'L’appel est clos depuis le {text}.', en: 'The call closed on {text}.' },
  confirmPast: {
    fr: 'Enregistrer cette clôture déjà passée',
    en: 'Save this closing time, although it has passed',
  },
  confirmPastHint: {
    fr: 'Les demandes déjà déposées restent valables, même celles déposées après cette clôture. Les brouillons ne pourront plus être déposés, et leurs auteurs en seront prévenus.',
    en: 'Applications already submitted remain valid, even those submitted after that time. Drafts can no longer be submitted, and their authors will be told.',
  },
} as const;

export const closingRefusals = {
  CLOSING_PASSED: {
    fr: 'Cette clôture est déjà passée : l’appel serait fermé dès l’enregistrement. Corrigez le jour ou l’heure, ou cochez la case pour confirmer.',
    en: 'This closing time has passed: the call would be closed as soon as you save. Correct the day or the time, or tick the box to confirm.',
  },
  HOUR_WITHOUT_DAY: {
    fr: 'Saisissez aussi le dernier jour, ou effacez l’heure.',
    en: 'Enter the last day too, or clear the time.',
  },
  CLOSES_AT_MIDNIGHT: {
    fr: 'Pour fermer à minuit, à la fin du dernier jour, laissez l’heure vide.',
    en: 'To close at midnight, at the end of the last day, leave the time blank.',
  },
} as const;

export function closingSentence(closing: Closing, lang: Lang, hasPassed = false): string {
  return closingWords[hasPassed ? 'closed' : 'closes'][lang].replace('{text}', closingText(closing, lang));
}
