import type { LinkKind } from '#kit/context/link-kind.ts';

/** Printed, never sent. */
export const setUpLinkKind = {
  name: 'setUp',
  table: 'site.set_up_link',
  revoke: 'delete',
} as const satisfies LinkKind;
