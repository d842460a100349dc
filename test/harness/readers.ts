import { type Role, roles } from '#kit/context/viewer.ts';
import type { Route } from '#kit/http/route.ts';

/** The example has no outside writer: tests invite one. */
export type ExampleRole = Exclude<Role, 'territory_writer'>;
export const exampleRoles: readonly ExampleRole[] = roles.filter((role) => role !== 'territory_writer');

const numbered: Partial<Record<Role, string>> = { council_member: '-7', beneficiary: '-1' };

/** The name of a mandate of the example with this role. */
export function exampleMandate(role: Role): string {
  return `mandate/${role.replaceAll('_', '-')}${numbered[role] ?? ''}`;
}

/** The roles that the route admits, those that usually see most first. */
export function readersOf({ path, gate }: Route): Role[] {
  const first: Role[] = path.startsWith('/financements')
    ? ['operator', 'fund_manager']
    : path.startsWith('/conseil')
      ? ['council_secretariat']
      : path.startsWith('/international')
        ? ['programme_office']
        : ['territory_lead', 'programme_office'];
  return [...new Set([...first, ...exampleRoles])].filter((role) => {
    const acting = { id: 'm', role, organisationId: 'o', organisationSlug: 'o', organisationName: 'O' };
    return (
      gate.kind !== 'permission' || gate.admits({ personId: 'p', name: 'P', acting, mandates: [acting] })
    );
  });
}
