import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { freshMinutes, sessionCookieName } from '../core/session.rules.ts';
import { findSession } from './queries.ts';

/** Leads to the sign-in page unless the session is recent. Unlike `stopUnlessRecentSignIn`, it spares no post. */
export async function requireFreshSignIn(visit: Visit): Promise<void> {
  const { ctx, viewer } = visit;
  const session = await findSession(ctx, viewer.personId, visit.cookie(sessionCookieName) ?? '');
  if (!session || ctx.now().getTime() - session.openedAt.getTime() > freshMinutes * 60_000)
    throw new Stop('SIGN_IN_FIRST');
}
