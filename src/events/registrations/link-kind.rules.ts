import type { LinkKind } from '#kit/context/link-kind.ts';

export const registrationLinkKind = {
  name: 'registration',
  table: 'events.link',
  revoke: 'delete',
  address: { column: 'registration_id', through: ['events.registration', 'id', 'email'] },
} as const satisfies LinkKind;
