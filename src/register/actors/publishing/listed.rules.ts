import { sha256 } from '#kit/base/ids.ts';

/** The lines that a form shows. A selection may be a whole register. */
export const linesMax = 2000;

/** Stands for a list that may be too long to post. */
export function listDigest(items: readonly string[]): string {
  return sha256(items.toSorted().join('\n'));
}

export type ListFault = 'LIST_CHANGED' | 'LIST_TOO_LONG';

/** Why the person who posted `digest` was not shown these items. */
export function listFault(digest: string, items: readonly string[]): ListFault | null {
  if (items.length === 0 && digest === '') return null;
  if (items.length > linesMax) return 'LIST_TOO_LONG';
  return digest === listDigest(items) ? null : 'LIST_CHANGED';
}
