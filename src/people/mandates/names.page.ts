import { isCompanyRole, roleNames, type Viewer } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { roleWithOrganisation } from '#kit/ui/organisation-name.ts';
import { hiddenFromDemo } from '../core/demo.queries.ts';
import { listsMandatesOf } from '../core/permissions.ts';
import { type NamedMandate, namedMandates } from './names.queries.ts';

function mayReadName(viewer: Viewer, { personId, role, organisationId }: NamedMandate): boolean {
  if (personId === viewer.personId) return true;
  if (isCompanyRole(role)) return false;
  if (listsMandatesOf(viewer, organisationId)) return true;
  // Beside the entries whose author is withheld, these names would tell who examines what, or who applied.
  return role !== 'expert' && role !== 'beneficiary' && viewer.mandates.some((one) => one.role === 'auditor');
}

type Names = Map<string, { name: string; role: string | null }>;

/** For the journal's page: by id, those of these persons and mandates that the reader may see named. */
export async function readableNames(visit: Visit, ids: readonly string[]): Promise<Names> {
  const { ctx, viewer, lang } = visit;
  const names: Names = new Map();
  if (viewer.personId === null) return names;
  const hidden = await hiddenFromDemo(visit);
  for (const mandate of await namedMandates(ctx, ids)) {
    const { id, personId, name, role, organisation } = mandate;
    if (hidden.has(personId) || !mayReadName(viewer, mandate)) continue;
    names.set(personId, { name, role: null });
    names.set(id, { name, role: roleWithOrganisation(roleNames[role][lang], organisation) });
  }
  return names;
}
