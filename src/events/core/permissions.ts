import type { PermissionTable } from '#kit/context/viewer.ts';

export const eventPermissions = {
  'event.manage': ['territory_lead', 'territory_editor'],
} as const satisfies PermissionTable;
