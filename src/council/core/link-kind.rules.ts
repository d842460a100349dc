import type { LinkKind } from '#kit/context/link-kind.ts';

export const convocationLinkKind = {
  name: 'convocation',
  table: 'council.convocation_sending',
  hash: 'link_hash',
  revoke: 'close',
  account: { column: 'person_id' },
} as const satisfies LinkKind;
