import type { Said } from '#kit/base/i18n.ts';
import { unspelledWords } from '#kit/base/slug-of.ts';
import type { Indicator } from './figure.rules.ts';

export type Measured = Pick<Indicator, 'name' | 'definition' | 'unit'>;

const percentSign = /%|pour ?cent|per ?cent/i;
const shareWords = /\b(parts?|proportions?|repartition|shares?)\b/;
const changeWords =
  /\b(croissance|evolution|variation|progression|hausse|baisse|augmentation|growth|change|increase|decrease)\b/;

/** The first word that tells decides: « part de la croissance » is a share, and « croissance de la part » is a change. */
function kindIn(text: string): 'share' | 'change' | null {
  const words = unspelledWords(text);
  const [share, change] = [words.search(shareWords), words.search(changeWords)];
  if (share < 0) return change < 0 ? null : 'change';
  return change >= 0 && change < share ? 'change' : 'share';
}

export function isPercentage({ name, unit }: Measured, ownUnit: Said | null): boolean {
  return percentSign.test((ownUnit ?? unit).fr || name.fr);
}

/**
 * What is wrong with a percentage. A share of a whole is from 0 to 100, and a change has no limit. Where the indicator's words
 * say neither, a value above 100 needs the person's confirmation.
 */
export function percentageFault(
  indicator: Measured,
  value: number,
  ownUnit: Said | null,
): 'SHARE_OUT_OF_RANGE' | 'PERCENTAGE_UNCONFIRMED' | null {
  const { name, definition } = indicator;
  if (!isPercentage(indicator, ownUnit) || (value >= 0 && value <= 100)) return null;
  const kind = [name.fr, name.en, definition.fr, definition.en].map(kindIn).find((one) => one !== null);
  if (kind === 'share') return 'SHARE_OUT_OF_RANGE';
  return kind === undefined && value > 100 ? 'PERCENTAGE_UNCONFIRMED' : null;
}
