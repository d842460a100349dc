export function lettersPath(slug: string): string {
  return `/candidatures/${slug}/dossier/lettres`;
}

/** Opens the form that asks for a letter, on this funding line of the plan. */
export function lineRequestPath(slug: string, lineId: string): string {
  return `${lettersPath(slug)}?ligne=${lineId}`;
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
