// A company whose size no source gives. The shipped kinds are a released list, so it is an own kind under `sme`.
import type { Said } from '#kit/base/i18n.ts';
import { type Kind, kinds } from './vocabulary.rules.ts';

export const unknownSizeKind = {
  code: 'sme.entreprise',
  parent: 'sme',
  label: { fr: 'Entreprise', en: 'Company' },
} as const;

/** Such a company may be a startup, a small company or a group: its `kind` says nothing. */
export function isSizeUnknown(actor: {
  readonly ownKind?: { readonly code: string } | null | undefined;
}): boolean {
  return actor.ownKind?.code === unknownSizeKind.code;
}

/** Its name among choices, and where the territory has another kind called « Entreprise ». */
export const unknownSizeLabel = { fr: 'Entreprise (taille inconnue)', en: 'Company (size unknown)' } as const;

/** For a count or a filter of the shipped kind that includes such companies. */
export const smeOrUnknownLabel = { fr: 'PME ou taille inconnue', en: 'SME or size unknown' } as const;

/** For a page that reads only the shipped kind, and so cannot tell an SME from a company of unknown size. */
export function broadKindName(kind: Kind): Said {
  return kind === unknownSizeKind.parent ? unknownSizeKind.label : kinds[kind];
}
