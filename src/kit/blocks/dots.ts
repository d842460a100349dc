// A count out of a total, drawn as dots.
import type { Lang } from '../base/i18n.ts';
import { formatNumber, roundedPercent } from '../base/numbers.ts';

interface Dots {
  readonly count: number;
  readonly total: number;
}

const dotsMax = 100;

/** Beyond a hundred, a dot stands for a hundredth of the total. At least one is lit, and one is not unless all are. */
export function dotsOf({ count, total }: Dots): { lit: number; all: number } {
  if (total <= dotsMax) return { lit: count, all: total };
  return { lit: roundedPercent(count / total, 0), all: dotsMax };
}

export function dotsText(dots: Dots, lang: Lang): string {
  const count = formatNumber(dots.count, lang);
  const total = formatNumber(dots.total, lang);
  const text = lang === 'fr' ? `${count} sur ${total}` : `${count} out of ${total}`;
  if (dots.total <= dotsMax) return text;
  return lang === 'fr' ? `${text} (un point pour 1\u00a0%)` : `${text} (one dot for 1%)`;
}
