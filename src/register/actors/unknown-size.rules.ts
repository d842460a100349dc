// A company whose size no source gives. The shipped kinds are a released list, so it is an own kind under `sme`.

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
