import { tidyValue } from '../base/text.ts';

const named: ReadonlyMap<string, string> = new Map([
  ['midi', '12:00'],
  ['noon', '12:00'],
  ['minuit', '00:00'],
  ['midnight', '00:00'],
]);

const written = /^(\d{1,2})(?:(?:heures?|h|:|\.)(\d{2})?(?::00|min|mn)?|(\d{2}))?(?:([ap])\.?m\.?)?$/;

/** A time of day as people type it (9h, 9 h 30, 9:30, 0930, 2 pm) as HH:MM. Null when it is none. */
export function parseHour(text: string): string | null {
  const compact = tidyValue(text).toLowerCase().replace(/\s/g, '');
  const [, digits, separated, joined, half] = written.exec(compact) ?? [];
  if (digits === undefined) return named.get(compact) ?? null;
  const minutes = separated ?? joined ?? '00';
  if (half !== undefined && (Number(digits) < 1 || Number(digits) > 12)) return null;
  const hours = half === undefined ? Number(digits) : (Number(digits) % 12) + (half === 'p' ? 12 : 0);
  return hours > 23 || Number(minutes) > 59 ? null : `${String(hours).padStart(2, '0')}:${minutes}`;
}
