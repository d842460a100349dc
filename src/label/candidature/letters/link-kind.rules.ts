import type { LinkKind } from '#kit/context/link-kind.ts';

export const letterLinkKind = {
  name: 'letter',
  table: 'label.letter_link',
  lifetime: { days: 30 },
  revoke: 'close',
  address: { column: 'invitation_id', through: ['label.letter_invitation', 'id', 'recipient_email'] },
} as const satisfies LinkKind;
