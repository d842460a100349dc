import type { Said } from '#kit/base/i18n.ts';

/** A closing date may be a year or a month, which counts from its first day. */
export function isClosedOn(activeUntil: unknown, day: string): boolean {
  return typeof activeUntil === 'string' && activeUntil <= day;
}

export const closureWords = {
  closed: { fr: 'Activité terminée', en: 'Closed' },
  archived: { fr: 'Archivée', en: 'Archived' },
} as const satisfies Record<string, Said>;
