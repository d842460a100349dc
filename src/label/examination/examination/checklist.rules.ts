import type { CallItem } from '../../model/call-items.rules.ts';
import type { DepositContent, Filled } from '../../model/deposit-content.rules.ts';

/** What a filed version holds for an item of its call. */
export function filledFor({ kind, key }: CallItem, content: DepositContent): Filled<unknown> | undefined {
  if (kind === 'question') return content.answers.find((one) => one.question === key)?.answer;
  if (kind === 'indicator') return content.figures.find((one) => one.indicator === key)?.figure;
  return kind === 'piece' ? content.pieces.find((one) => one.slot === key)?.piece : undefined;
}

/** Left blank, with or without a reason, and not waived. */
export function isBlankItem(item: CallItem, content: DepositContent): boolean {
  const filled = filledFor(item, content);
  return item.kind !== 'criterion' && (filled === undefined || 'blank' in filled);
}
