import type { LinkKind } from '#kit/context/link-kind.ts';

export const signUpLinkKind = {
  name: 'signUp',
  table: 'intake.sign_up',
  lifetime: { days: 7 },
  revoke: 'expire',
  address: { column: 'email' },
  companyBy: 'organisation_id',
} as const satisfies LinkKind;
