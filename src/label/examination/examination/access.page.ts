import { present } from '#kit/base/result.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { TeamMember } from '#people/public.ts';
import { type FileNow, fileOnDesk } from '../../candidature/candidatures/progress.queries.ts';
import { findCandidature } from '../../candidature/candidatures/queries.ts';
import type { ActionInput } from '../../core/action-input.rules.ts';
import { type CallItem, callItems } from '../../model/call-items.rules.ts';
import { officePeople } from './queries.ts';

/** The filed candidature whose desk this address opens; the gate lets nobody but the office and the deciding authority in. */
export async function deskOf(visit: Visit): Promise<FileNow> {
  return found(await fileOnDesk(visit.ctx, visit.params['slug'] ?? ''));
}

/** The same, with the items that its call asks for. */
export async function deskWithItems(visit: Visit): Promise<{ file: FileNow; items: readonly CallItem[] }> {
  const file = await deskOf(visit);
  const { call } = found(await findCandidature(visit.ctx, file.slug));
  return { file, items: callItems(call.content) };
}

/** Who may be named contact by whoever looks. */
export function contactsOf({ ctx, viewer }: Visit, file: FileNow): Promise<readonly TeamMember[]> {
  return officePeople(ctx, present(viewer.acting, 'the gate asks for a mandate').organisationId, file.id);
}

export function actionInput(visit: Visit, once: string): ActionInput {
  return { slug: visit.params['slug'] ?? '', once, linkTo: (path) => `${visit.site.publicUrl}${path}` };
}
