import type { LinkKind } from '#kit/context/link-kind.ts';

export const leadLinkKind = {
  name: 'action_lead',
  table: 'label.plan_news',
  lifetime: { days: 30 },
  revoke: 'expire',
  address: { column: 'recipient_email' },
} as const satisfies LinkKind;

export function leadLinkPath(secret: string): string {
  return `/pilotes/${secret}`;
}
