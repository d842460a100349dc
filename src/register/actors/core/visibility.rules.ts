import type { Said } from '#kit/base/i18n.ts';

/** Who may know of an actor: everybody, or only its territory's team. */
export const visibilities = {
  public: { fr: 'Publique', en: 'Public' },
  team: { fr: 'Équipe seulement', en: 'Team only' },
} as const satisfies Record<string, Said>;

export type Visibility = keyof typeof visibilities;

/** The key of the field, in forms, in the table and in the API. */
export const visibilityKey = 'visibility';
