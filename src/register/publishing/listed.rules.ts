import { sha256 } from '#kit/base/ids.ts';

/** Stands for a list that may be too long to post. */
export function listDigest(items: readonly string[]): string {
  return sha256(items.toSorted().join('\n'));
}

/** A post of an earlier release has no digest. */
export function isAsListed(digest: string, items: readonly string[]): boolean {
  return digest === '' || digest === listDigest(items);
}
