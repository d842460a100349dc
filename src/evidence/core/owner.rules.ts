import { slugKey } from '#kit/base/slug-of.ts';

export type OwnerKind = 'territory' | 'programme';

/** The organisation whose indicators, figures, sources and events are being edited. */
export interface Owner {
  readonly kind: OwnerKind;
  readonly id: string;
  readonly slug: string;
  readonly name: string;
}

/** Where each kind of owner edits them. */
export const managePaths: Readonly<Record<OwnerKind, string>> = {
  territory: '/chiffres/gestion',
  programme: '/programme/chiffres',
};

/** A programme's indicators are published beside the main territory's, so their slugs start with the programme's. */
export function indicatorSlug(owner: Owner, name: string): string {
  const slug = slugKey(name);
  return owner.kind === 'programme' || slug === 'gestion' ? `${owner.slug}-${slug}` : slug;
}
