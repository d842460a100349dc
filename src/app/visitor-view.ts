// « Voir le site »: public pages are drawn without the session, until the person opens a working page.

import { sha256 } from '#kit/base/ids.ts';
import { nobody } from '#kit/context/viewer.ts';
import { writeCookie } from '#kit/formats/cookies.ts';
import { redirect } from '#kit/http/answers.ts';
import type { Route } from '#kit/http/route.ts';
import { at, signedIn } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { viewSitePath } from '#kit/http/workspace.ts';
import { localPath } from '#people/core/session.rules.ts';

const cookieName = 'totem_view';

/** These need to know who is signed in. */
const keepsSession = /^\/(connexion|entrer-comme|sortie|parcours|en-direct|traitements)\b/;

/** The cookie holds for one session, and not for the next person who signs in. */
function cookieValue(visit: Visit): string {
  return sha256(`view ${visit.cookie('totem_session')}`).slice(0, 16);
}

function withCookie({ site }: Visit, response: Response, value: string): Response {
  response.headers.append('set-cookie', writeCookie(site, cookieName, value, value ? {} : { maxAge: 0 }));
  return response;
}

async function postViewSite(visit: Visit): Promise<Response> {
  const home = localPath((await visit.form()).text('vers')) ?? '/';
  return withCookie(visit, redirect(visit, home), cookieValue(visit));
}

export const viewSiteRoute: Route = at('POST', viewSitePath, signedIn(), postViewSite, { unconfirmed: true });

/** Answers as to a visitor if the person asked for that. Of the forms, only those for strangers are sent without the session. */
export async function inChosenView(
  route: Route,
  visit: Visit,
  answer: (visit: Visit) => Promise<Response>,
): Promise<Response> {
  const chosen = visit.viewer.personId === null ? null : visit.cookie(cookieName);
  if (!chosen || chosen !== cookieValue(visit)) return answer(visit);
  const isRead = route.method === 'GET';
  if (route.gate.kind === 'public' && (isRead || route.mailsStrangers) && !keepsSession.test(route.path)) {
    const author = { kind: 'system', id: 'visitor', mandateId: null } as const;
    const ctx = { ...visit.ctx, author, requester: nobody };
    return answer({ ...visit, ctx, viewer: nobody, site: { ...visit.site, isVisitorView: true } });
  }
  const response = await answer(visit);
  const isPage =
    isRead && response.status === 200 && response.headers.get('content-type')?.startsWith('text/html');
  return isPage && route.gate.kind !== 'public' ? withCookie(visit, response, '') : response;
}
