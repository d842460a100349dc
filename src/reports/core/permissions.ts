import type { PermissionTable } from '#kit/context/viewer.ts';

export const reportPermissions = {
  'annual_report.manage': ['territory_lead', 'territory_editor'],
} as const satisfies PermissionTable;
