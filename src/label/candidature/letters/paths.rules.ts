export function lettersPath(slug: string): string {
  return `/candidatures/${slug}/dossier/lettres`;
}

export function offersPath(slug: string): string {
  return `${lettersPath(slug)}/propositions`;
}

export function announcementPath(slug: string): string {
  return `/candidatures/${slug}/dossier/annonce`;
}

export const directoryTablePath = '/territoire/acteurs';

/** A personal link is a secret in an address: no cache keeps it, and no index lists it. */
export const privateHeaders = { 'cache-control': 'private, no-store', 'x-robots-tag': 'noindex' } as const;
