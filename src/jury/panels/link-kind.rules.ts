import type { LinkKind } from '#kit/context/link-kind.ts';

export const jurorLinkKind = {
  name: 'juror',
  table: 'jury.link',
  lifetime: { days: 60 },
  revoke: 'delete',
  address: { column: 'juror_id', through: ['jury.juror', 'id', 'email'] },
} as const satisfies LinkKind;
