import type { LinkKind } from '#kit/context/link-kind.ts';
import { followedSearchRetention } from '#people/public.ts';

/** The row is the subscription. Its confirmation moves the end. */
export const followedSearchLinkKind = {
  name: 'followedSearch',
  table: 'register.followed_search',
  lifetime: { days: followedSearchRetention.unconfirmedDays },
  revoke: 'delete',
  address: { column: 'email' },
} as const satisfies LinkKind;
