// What became of the orders of a transfer file since it was made.
import { hasAccountChanged, type Order } from '../model/order.rules.ts';

export interface FileState {
  /** Those that the file must not pay: cancelled, or whose account has changed. */
  readonly heldBack: readonly Order[];
  /** Those that still wait in it, with nothing against them. */
  readonly sound: readonly Order[];
  /** One of its orders is paid, so the bank probably has it. */
  readonly hasPayment: boolean;
  /** Some of its orders were moved to another file. */
  readonly isReplaced: boolean;
  /** An order was paid in a file that this one replaces, so the bank may have both. */
  readonly hasFormerPayment: boolean;
}

/** The state of each file that holds or held one of these orders. */
export function fileStates(orders: readonly Order[]): (fileId: string) => FileState {
  const byFile = Map.groupBy(orders, (one) => one.approval?.fileId);
  const replaced = new Set(orders.flatMap((one) => one.approval?.formerFileIds ?? []));
  const paid = new Set(orders.filter((one) => one.state === 'paid').map((one) => one.approval?.fileId));
  const states = new Map<string, FileState>();
  return (fileId) => {
    const own = byFile.get(fileId) ?? [];
    const state = states.get(fileId) ?? {
      heldBack: own.filter(
        (one) => one.state === 'voided' || (one.state === 'sent' && hasAccountChanged(one)),
      ),
      sound: own.filter((one) => one.state === 'sent' && !hasAccountChanged(one)),
      hasPayment: paid.has(fileId),
      isReplaced: replaced.has(fileId),
      hasFormerPayment: own.some((one) => one.approval?.formerFileIds.some((id) => paid.has(id))),
    };
    states.set(fileId, state);
    return state;
  };
}

export function isReplaceable({ heldBack, sound, hasPayment, isReplaced }: FileState): boolean {
  return (heldBack.length > 0 || isReplaced) && sound.length > 0 && !hasPayment;
}

/** How pages name a file. */
export function fileName(fileId: string): string {
  return fileId.slice(-6);
}
