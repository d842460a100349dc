import type { Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Target } from './commitment.rules.ts';

/** « Cible : 1 600 (Emplois) ». */
export function targetText({ name, value }: Target, lang: Lang): string {
  return `${{ fr: 'Cible\u00a0:', en: 'Target:' }[lang]} ${formatNumber(value, lang)} (${name[lang]})`;
}
