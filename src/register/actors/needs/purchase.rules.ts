import type { Lang } from '#kit/base/i18n.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { earliestDay, type PartialDate } from '#kit/dates/partial-date.ts';

export interface Purchase {
  /** Null when the buyer is unknown or may not be named. */
  readonly buyer: string | null;
  readonly date: PartialDate | null;
  /** Only a link « filiale de » says so: the company may have been founded by its parent. */
  readonly isLinkOnly: boolean;
}

const words = {
  bought: { fr: 'Rachetée', en: 'Acquired' },
  boughtBy: { fr: 'Rachetée par', en: 'Acquired by' },
  subsidiary: { fr: 'Filiale de', en: 'Subsidiary of' },
} as const;

export function purchaseText({ buyer, date, isLinkOnly }: Purchase, lang: Lang): string {
  const text = buyer
    ? `${(isLinkOnly ? words.subsidiary : words.boughtBy)[lang]} ${buyer}`
    : words.bought[lang];
  return date ? `${text} (${date.slice(0, 4)})` : text;
}

export interface RecordedPurchase {
  readonly at: string;
  readonly date: PartialDate | null;
}

/** A search for investors ends when a purchase is recorded, or on its date if that is later. */
export function lastDayOfRaising(endsOn: string, { at, date }: RecordedPurchase): string {
  const recordedOn = civilDay(new Date(at));
  const boughtOn = date !== null && earliestDay(date) > recordedOn ? earliestDay(date) : recordedOn;
  return boughtOn <= endsOn ? addDays(boughtOn, -1) : endsOn;
}
