// The selection of a stored mailing, which may name a tag, a column or a list that is gone.
import type { Ctx } from '#kit/context/ctx.ts';
import { scopeKindOfMandate } from '#kit/context/scope.ts';
import type { Mandate } from '#kit/context/viewer.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { mailPath } from '#kit/lists/list.ts';
import type { Audience, MailedList } from '#kit/lists/routes.ts';
import { findScope } from '../../core/organisations.queries.ts';
import { listPathOf, routeParameters, type StoredMailing } from './rules.ts';

/** Null if the selection cannot be read any more. */
export async function audienceIfReadable(list: MailedList, selection: Visit): Promise<Audience | null> {
  try {
    return await list.audience(selection);
  } catch (error) {
    if (error instanceof Stop && ['BODY_UNREADABLE', 'NOT_FOUND', 'FORBIDDEN'].includes(error.reason))
      return null;
    throw error;
  }
}

export function emptyAudience(mailing: StoredMailing): Audience {
  const kept = { parameters: [], hasLostRows: false };
  return { listTitle: mailing.listTitle ?? '', back: listPathOf(mailing), recipients: [], fields: [], kept };
}

export function listOf(
  lists: readonly MailedList[],
  { path }: StoredMailing,
): { list: MailedList; params: Record<string, string> } | null {
  for (const list of lists) {
    const params = routeParameters(mailPath(list.path), path);
    if (params) return { list, params };
  }
  return null;
}

/** The context of this mandate's territory or council. */
export async function inScopeOf(ctx: Ctx, mandate: Mandate | null): Promise<Ctx> {
  const kind = mandate && scopeKindOfMandate(mandate);
  return kind ? { ...ctx, [kind]: await findScope(ctx, kind, mandate.organisationId) } : ctx;
}

export async function isSelectionGone(
  visit: Visit,
  lists: readonly MailedList[],
  mailing: StoredMailing,
): Promise<boolean> {
  const { list, params = {} } = listOf(lists, mailing) ?? {};
  const ctx = await inScopeOf(visit.ctx, visit.viewer.acting);
  const url = new URL(mailing.path + mailing.query, visit.url);
  return (
    !list || (await audienceIfReadable(list, { ...visit, ctx, url, params, path: mailing.path })) === null
  );
}
