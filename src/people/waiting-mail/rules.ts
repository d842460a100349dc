/** Why Totem did not send a message: it is no longer true, its author stopped it, or its recipient takes no mailings. */
export type DropReason = 'outdated' | 'stopped' | 'refused';

export function wasDropped(failure: string | null | undefined): boolean {
  return failure === 'outdated' || failure === 'stopped' || failure === 'refused';
}
