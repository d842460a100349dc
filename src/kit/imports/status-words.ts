// What the cells and headings of status columns have in common, in lists of members and of attendees.
import { parseBoolean } from '../base/boolean.ts';
import type { Said } from '../base/i18n.ts';
import { plainWords, tidyValue } from '../base/text.ts';
import { mostly } from './column-values.ts';
import { closedVocabulary, type Vocabulary } from './target.ts';

/** A heading in plain words: `checkedInAt` and `checked_in_at` are "checked in at". */
export function headingWords(heading: string): string {
  return plainWords(heading.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2'));
}

/** A cell in plain words, without the endings of « Inscrit(e) » and « Présent·e ». A doubtful cell keeps its question mark. */
export function cellWords(text: string): string {
  const words = plainWords(text.replace(/\((?:e|s|es)\)|[·.-]e\b/gi, ''));
  return /[?❌✗✘]/u.test(text) ? `${words}?` : words;
}

/** Empty, or a dash. */
export function isBlank(text: string): boolean {
  return /^[-–—]*$/.test(tidyValue(text));
}

/** Yes or no, also as « x » and « OK ». Null for anything else, a blank included. */
export function tickOf(text: string): boolean | null {
  return /^(?:x|ok)$/i.test(tidyValue(text)) || parseBoolean(text);
}

/** A cross that says no. Under a heading such as « Absent » it may be a tick, so `tickOf` does not read it. */
export function isCross(text: string): boolean {
  return /^[❌✗✘✖✕]\ufe0f?$/u.test(tidyValue(text));
}

/** A date or a time and nothing else: « 14/01/2026 (rejeté) » is none. */
export function isMoment(text: string): boolean {
  const cell = tidyValue(text);
  const hasRemark = /[/.-]\d{2,4}\b.*(?:\p{L}{4}|\?)/u.test(cell.replace(/\b(?:CEST|Europe\/\w+)/, ''));
  return !hasRemark && (mostly('date', [cell]) || mostly('time', [cell])) && /[1-9]/.test(cell);
}

const refunded =
  /^(?:(?:commande|paiement|billet|order|payment|fully) )?(?:rembourse?e?|refunded|remboursement|refund)$/;
const cancelled =
  /^(?:(?:commande|paiement|billet|inscription|adhesion|order|payment|ticket) )?(?:annulee?|annulation|refusee?|echouee?|echec|abandonnee?|cancell?ed|failed|declined|void|voided|deleted|supprimee?)$/;

/** Whether the whole cell says that an order was refunded, or else cancelled or never completed. */
export function cancellationOf(text: string): 'refunded' | 'cancelled' | undefined {
  const words = cellWords(text);
  if (refunded.test(words)) return 'refunded';
  return cancelled.test(words) ? 'cancelled' : undefined;
}

/** For a column such as « Remboursé » or "Void status", which is blank, zero or no on ordinary rows. */
export function flagVocabulary(yes: Said, no: Said, means: (text: string) => boolean): Vocabulary {
  const options = [
    { value: 'yes', label: yes },
    { value: 'no', label: no },
  ];
  return closedVocabulary(options, (text) => {
    if (isBlank(text) || tickOf(text) === false || /^\W*0+(?:[.,]0+)?\W*$/.test(text)) return 'no';
    return tickOf(text) || isMoment(text) || means(text) ? 'yes' : undefined;
  });
}

export const cancellationHeading =
  /\b(?:rembours\w*|refund\w*|annul\w*|cancel\w*|void\w*|desinscri\w*|desist\w*)\b/;
