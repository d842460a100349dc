import type { Lang } from '#kit/base/i18n.ts';
import type { PlainDate } from '#kit/dates/calendar.ts';

/** What makes a deliberation known and transmitted, as far as it was recorded. */
export interface ActPublicity {
  /** Null: not recorded as sent. */
  readonly sentOn: PlainDate | null;
  /** Null with `receipt`: the reception is not known. */
  readonly receivedOn: PlainDate | null;
  readonly receipt: string | null;
  readonly publishedAt: Date | null;
  readonly author: { readonly name: string; readonly capacity: string } | null;
  /** How many times the transmission was entered: the next entry's rank is one more. */
  readonly transmissions: number;
  /** When the last of these facts was recorded; null when none was. */
  readonly notedAt: Date | null;
}

/** What will be known of an act once it is put online at this moment, under this author. */
export function publishedUnder(
  known: ActPublicity,
  author: { readonly name: string; readonly capacity: string },
  at: Date,
): ActPublicity {
  return { ...known, author, publishedAt: at, notedAt: at };
}

export type Executory =
  | { readonly state: 'executory'; readonly since: PlainDate }
  | { readonly state: 'not_yet'; readonly missing: readonly ('publication' | 'transmission')[] };

/**
 * Decides whether a deliberation is executory: published and transmitted (L2131-1, L2131-2 CGCT), since the later of the
 * two days. The transmission dates from the préfecture's receipt (CE, 30 September 1988, n° 85099). The receipt is not itself
 * a condition, so the day of sending stands in until one is recorded.
 */
export function executoryOf(given: {
  readonly sentOn: PlainDate | null;
  readonly receivedOn?: PlainDate | null;
  readonly publishedOn: PlainDate | null;
}): Executory {
  const { sentOn, receivedOn, publishedOn } = given;
  if (sentOn !== null && publishedOn !== null) {
    // Days written year first sort as they follow each other.
    const [since = sentOn] = [receivedOn ?? sentOn, publishedOn].toSorted().toReversed();
    return { state: 'executory', since };
  }
  return {
    state: 'not_yet',
    missing: [
      ...(publishedOn === null ? (['publication'] as const) : []),
      ...(sentOn === null ? (['transmission'] as const) : []),
    ],
  };
}

const receiptPattern = /^\d\d[0-9AB]-\d{9}-\d{8}-[a-zA-Z0-9_]{1,15}-(DE|AR|AI|CC|BF|AU)$/;

/**
 * True for the identifier that the préfecture gives an act: department, SIREN, date, number, nature, such as
 * « 042-244200770-20220324-2022_00112-DE » (@CTES, IDActe).
 */
export function isReceiptId(text: string): boolean {
  return receiptPattern.test(text);
}

// Under what names the file of a published extract is kept (R2131-1 CGCT): one a language, of the same act.

/** The subject of a deliberation's pieces. */
export function extractSubject(deliberationId: string): string {
  return `council/deliberation/${deliberationId}`;
}

/** `correction` is the number of the correction that a corrected extract was issued for. */
export function extractSlot(lang: Lang, correction = 0): string {
  return correction === 0 ? `published-extract-${lang}` : `corrected-extract-${correction}-${lang}`;
}

export function extractFilename(slug: string, lang: Lang, correction = 0): string {
  return `extrait-${slug}${correction === 0 ? '' : `-rectificatif-${correction}`}${lang === 'fr' ? '' : `-${lang}`}.pdf`;
}
