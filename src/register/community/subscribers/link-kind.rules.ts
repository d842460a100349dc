import type { LinkKind } from '#kit/context/link-kind.ts';
import { subscriberLimits } from './rules.ts';

/** It confirms a request. It then moves to the person's row, with a later end, and opens their details. */
export const subscriberLinkKind = {
  name: 'subscriber',
  table: 'register.subscriber',
  lifetime: { days: subscriberLimits.unconfirmedDays },
  revoke: 'expire',
  address: { column: 'email' },
} as const satisfies LinkKind;
