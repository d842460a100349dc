import type { LinkKind } from '#kit/context/link-kind.ts';

export const claimLinkKind = {
  name: 'claim',
  table: 'register.claim',
  lifetime: { days: 7 },
  revoke: 'close',
  address: { column: 'id', through: ['register.claim_contact', 'claim_id', 'email'] },
  endsWithAddress: true,
} as const satisfies LinkKind;

export const surveyLinkKind = {
  name: 'survey',
  table: 'register.survey_link',
  revoke: 'delete',
  address: { column: 'contact_id', through: ['register.contact', 'id', 'email'] },
  endsWithAddress: true,
} as const satisfies LinkKind;

export const introductionLinkKind = {
  name: 'introduction',
  table: 'register.introduction_link',
  revoke: 'delete',
  address: { column: 'email' },
} as const satisfies LinkKind;

export const needLinkKind = {
  name: 'need',
  table: 'register.need_link',
  lifetime: { days: 45 },
  revoke: 'delete',
  address: { column: 'email' },
} as const satisfies LinkKind;
