import type { LinkKind } from '#kit/context/link-kind.ts';
import { linkMinutes, longLinkHours } from '../core/session.rules.ts';

export const signInLinkKind = {
  name: 'signIn',
  table: 'people.sign_in_link',
  lifetime: { minutes: linkMinutes },
  revoke: 'expire',
  account: { column: 'person_id' },
} as const satisfies LinkKind;

export const emailChangeLinkKind = {
  name: 'emailChange',
  table: 'people.email_change',
  lifetime: { hours: longLinkHours },
  revoke: 'expire',
  account: { column: 'person_id' },
  address: { column: 'email' },
} as const satisfies LinkKind;

/** No recipient: somebody whose links were revoked must still be able to unsubscribe. */
export const unsubscribeLinkKind = {
  name: 'unsubscribe',
  table: 'people.unsubscribe_link',
  revoke: 'delete',
} as const satisfies LinkKind;
