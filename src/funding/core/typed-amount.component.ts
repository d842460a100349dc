import type { Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';

/** An amount as a field holds it: grouped by spaces, which read the same in both languages. */
export function typedAmount(cents: bigint | null, lang: Lang): string {
  return cents === null
    ? ''
    : formatAmount(cents, 'fr')
        .replace(/\s€/, '')
        .replace(',', lang === 'fr' ? ',' : '.');
}
