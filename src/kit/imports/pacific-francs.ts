import { namesPacificFrancs } from '../base/currency.ts';
import type { Said } from '../base/i18n.ts';
import { mapWithPauses, someWithPauses } from '../base/sequence.ts';
import type { StoredRows } from '../tables/stored-rows.ts';
import { type ColumnChoice, fieldOf, type ImportTarget } from './target.ts';

export const conversionNote: Said = {
  fr: 'Les montants en francs Pacifique sont convertis en euros au taux fixe : 1 000 F CFP = 8,38 €.',
  en: 'Amounts in Pacific francs are converted to euros at the fixed rate: 1,000 XPF = €8.38.',
};

/** Marks the columns that bring Pacific francs, so that the page can say that they are converted. */
export function markPacificFrancs(
  target: ImportTarget,
  columns: readonly ColumnChoice[],
  rows: StoredRows,
): Promise<ColumnChoice[]> {
  return mapWithPauses(columns, async (column) => {
    const { type, holds } = fieldOf(target, column) ?? {};
    if (type !== 'amount' && type !== 'unit' && holds !== 'currency') return column;
    const hasPacificFrancs =
      column.currency === 'XPF' ||
      rows.slice(0, 200).some(({ units }) => units?.[column.index]?.currency === 'XPF') ||
      (await someWithPauses(rows.filled(column.index), namesPacificFrancs));
    return hasPacificFrancs ? { ...column, hasPacificFrancs } : column;
  });
}
