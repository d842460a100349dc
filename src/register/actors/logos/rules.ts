import type { FileLimits } from '#kit/files/incoming-file.ts';

/** The format is recognised from the content, since logos saved from a website often have the wrong extension. */
export const logoLimits: FileLimits = { maxBytes: 5_000_000, allowed: ['png', 'jpeg'], anyType: true };

export const batchFilesMax = 500;

export const batchesPath = '/territoire/logos/import';
export const downloadPath = '/territoire/logos/telechargement';

/** Four downloads at once leave room in the image decoder's queue for people's uploads. */
export const downloadLimits = {
  organisations: 5_000,
  atOnce: 4,
  requestMs: 10_000,
  totalMs: 20 * 60_000,
} as const;

/** Longest side in pixels of a stored logo, and of its icon. */
export const logoSides = { full: 320, icon: 28 } as const;

export interface StoredLogo {
  readonly sha256: string;
  /** A PNG in base64. */
  readonly icon: string;
}

export function logoPath(sha256: string): string {
  return `/logos/acteurs/${sha256}`;
}

export function pngAddress(base64: string): string {
  return `data:image/png;base64,${base64}`;
}

const minorWords = new Set('d de des du et l la le les of the and sa sas sasu sarl'.split(' '));
const tones = 6;

export interface Monogram {
  readonly letters: string;
  /** From 0 to 5: always the same for one name. */
  readonly tone: number;
}

/** The initials of a name's first two words, without articles, legal forms or what stands in brackets. */
export function monogramOf(name: string): Monogram {
  const wordsIn = (text: string): string[] => text.normalize('NFC').match(/[\p{L}\p{N}]+/gu) ?? [];
  const major = wordsIn(name.replace(/\(.*?\)/g, ' ')).filter((word) => !minorWords.has(word.toLowerCase()));
  const words = major.length > 0 ? major : wordsIn(name);
  const initials = words.slice(0, 2).map((word) => [...word.toUpperCase()][0]);
  const sum = [...name].reduce((total, sign) => (total * 31 + (sign.codePointAt(0) ?? 0)) % 9973, 0);
  return { letters: initials.join('') || '?', tone: sum % tones };
}
