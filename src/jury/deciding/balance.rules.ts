// The sentence that says what is chosen and what is left. The page and its script both use this.
import type { Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import type { Limit } from '../model/deciding.rules.ts';
import { type LineRow, totalOf } from './line.rules.ts';

export function sizeText(size: bigint, limit: Limit | null, lang: Lang): string {
  return limit?.unit === 'cents' ? formatAmount(size, lang) : String(size);
}

const balanceWords = {
  chosen: { fr: 'Dossiers retenus :', en: 'Applications chosen:' },
  chosenNow: { fr: 'Dossiers retenus cette fois :', en: 'Applications chosen this time:' },
  total: { fr: 'Total :', en: 'Total:' },
  cents: { fr: ['Reste :', 'Il manque :'], en: ['Left:', 'Shortfall:'] },
  places: {
    fr: ['Places restantes :', 'Dossiers retenus en trop :'],
    en: ['Places left:', 'Chosen beyond the places left:'],
  },
} as const;

export function shortfallOf(rows: readonly LineRow[], limit: Limit | null): bigint {
  const total = totalOf(rows);
  return limit && total > 0n && total > limit.left ? total - limit.left : 0n;
}

export function balanceText(rows: readonly LineRow[], limit: Limit | null, lang: Lang): string {
  const total = totalOf(rows);
  const chosen = limit?.unit === 'places' ? balanceWords.chosenNow : balanceWords.chosen;
  const parts = [`${chosen[lang]} ${rows.filter((row) => row.choice === 'chosen').length}.`];
  if (limit?.unit === 'cents') parts.push(`${balanceWords.total[lang]} ${formatAmount(total, lang)}.`);
  if (limit) {
    const [left, short] = balanceWords[limit.unit][lang];
    const [word, size] = total > limit.left ? [short, total - limit.left] : [left, limit.left - total];
    parts.push(`${word} ${sizeText(size, limit, lang)}.`);
  }
  return parts.join(' ');
}
