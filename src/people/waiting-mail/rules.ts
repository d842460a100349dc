/**
 * Why Totem did not send a message: it is no longer true, its author stopped it, its recipient takes no mailings or was taken off
 * the list, or it named somebody who was erased.
 */
export const dropReasons = ['outdated', 'stopped', 'refused', 'unlisted', 'mention'] as const;
export type DropReason = (typeof dropReasons)[number];

export function wasDropped(failure: string | null | undefined): boolean {
  return dropReasons.some((one) => one === failure);
}
