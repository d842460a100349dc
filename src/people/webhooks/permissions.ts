import type { PermissionTable } from '#kit/context/viewer.ts';

export const webhookPermissions = {
  'webhook.manage': ['territory_lead', 'programme_office', 'council_secretariat', 'fund_manager', 'operator'],
} as const satisfies PermissionTable;
