// What differs for a company's people when they sign in: where they land, and how recent a sign-in must be.

import { Stop } from '#kit/http/stop.ts';
import { keptFormsOf } from '#kit/http/unsent/kept-forms.ts';
import { personAuthor } from '#kit/http/unsent/typing.ts';
import type { Visit } from '#kit/http/visit.ts';
import {
  freshMinutes,
  isCompanyOnly,
  localPath,
  sessionCookieName,
  sessionEnd,
} from '../core/session.rules.ts';
import { findSession, findViewers } from './queries.ts';

/** Where a new session leads. Somebody who asked for no page, and acts only for companies, gets their company's. */
export async function landingPath(visit: Visit, sessionToken: string, asked: string): Promise<string> {
  if (asked !== '/mon-espace') return asked;
  const viewer = (await findViewers(visit.ctx, [sessionToken])).get(sessionToken);
  // A link from the server's operator, or from another tab, does not know which form was interrupted.
  const own = keptFormsOf(visit, personAuthor(viewer?.personId ?? null));
  const interrupted = localPath(own.find((one) => one.awaits === 'sign-in')?.back ?? '');
  if (interrupted) return interrupted;
  return isCompanyOnly(viewer?.mandates ?? []) ? '/mon-entreprise' : asked;
}

/**
 * Leads to the sign-in page when a 30-day session is older than an ordinary one can be. With `isStrict`, it also does so after
 * half an hour, in any session. A post has as long again, for the time it takes to fill in the form.
 */
export async function stopUnlessRecentSignIn(
  visit: Visit,
  { isStrict }: { readonly isStrict: boolean },
): Promise<void> {
  const { ctx, viewer, request } = visit;
  const session = await findSession(ctx, viewer.personId, visit.cookie(sessionCookieName) ?? '');
  if (!session) return;
  const isStale =
    ctx.now().getTime() - session.openedAt.getTime() >
    freshMinutes * 60_000 * (request.method === 'POST' ? 2 : 1);
  const isExtended = session.extended && sessionEnd(session.openedAt) <= ctx.now();
  if (isExtended || (isStrict && isStale)) throw new Stop('SIGN_IN_FIRST');
}
