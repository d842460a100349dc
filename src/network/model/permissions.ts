import type { PermissionTable } from '#kit/context/viewer.ts';
import type { Gate } from '#kit/http/route.ts';
import { those } from '#kit/http/route-line.ts';

export const networkPermissions = {
  'network.manage': ['programme_office'],
  'network.join': ['territory_lead'],
} as const satisfies PermissionTable;

export const office: Gate = those(networkPermissions, 'network.manage');
export const territoryLead: Gate = those(networkPermissions, 'network.join');
