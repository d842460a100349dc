import type { LinkKind } from '#kit/context/link-kind.ts';

export const eventInvitationLinkKind = {
  name: 'eventInvitation',
  table: 'events.invitation',
  revoke: 'delete',
  address: { column: 'email' },
  companyBy: 'message_id',
} as const satisfies LinkKind;
