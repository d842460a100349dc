import type { Call, Standing } from '#funding/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { earliestDay, isPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import type { FormReader } from '#kit/forms/form-reader.ts';
import { type PlaceAbroad, readPlaceAbroad } from '#label/public.ts';

/** An act, a report or an article. */
export interface Source {
  readonly name: string;
  readonly url: string | null;
}

/** What may fund a competition or a mission: a call or an award, or nothing of these books (`id` null). */
export interface Tie {
  readonly id: string | null;
  readonly title: Said | null;
  readonly standing: Standing;
  /** The call behind it, which decides who may write. */
  readonly call?: Call;
  /** The territory that runs a mission on its own. */
  readonly owner?: { readonly id: string; readonly name: string };
}

type Reader<Code extends string> = Pick<FormReader<Code>, 'text' | 'has' | 'choice' | 'object'>;

export const tieKey = ({ id, owner, standing }: Tie) => id ?? owner?.id ?? standing;

export function readTie(read: Reader<never>, ties: readonly Tie[]): Tie {
  const key = read.choice('tie', ties.map(tieKey));
  return ties.find((one) => tieKey(one) === key) ?? { id: null, title: null, standing: 'rehearsal' };
}

export function readSource(read: Reader<'URL_INVALID'>): Source {
  const name = read.text('source');
  const url = read.has('url') ? read.text('url', 1000) : null;
  if (url !== null && !(/^https?:\/\/\S+$/i.test(url) && URL.canParse(url)))
    read.object('url', 'URL_INVALID');
  return { name, url };
}

export function readPlace(read: Reader<'PLACE_INVALID'>): PlaceAbroad {
  const place = readPlaceAbroad(read.text('place'));
  if (place === null) read.object('place', 'PLACE_INVALID');
  return place ?? { city: '', country: '' };
}

/** A year, a month or a day. With `today`, one that has begun. */
export function readPartialDate(read: Reader<'DATE_INVALID'>, field: string, today?: string): PartialDate {
  const date = read.text(field);
  if (!/^(19|2)/.test(date) || !isPartialDate(date)) read.object(field, 'DATE_INVALID');
  if (today !== undefined && earliestDay(date) > today) read.object(field, 'DAY_TO_COME');
  return date;
}
