// Remembers each person's last view of each list, in a cookie sent to that list only.

import { sha256 } from '../base/ids.ts';
import { writeCookie } from '../formats/cookies.ts';
import { isPrefetch } from '../http/request-info.ts';
import type { Visit } from '../http/visit.ts';
import { mainOnlyHeader } from './names.ts';
import type { ListProps } from './props.ts';
import { storedParameters, storedText } from './query.ts';
import { isBlocked } from './unapplied.ts';

const keptSeconds = 365 * 24 * 3600;
/** Browsers drop a cookie of more than 4,096 bytes. */
const lengthMax = 3500;

function cookieName({ viewer }: Visit): string {
  return `totem_view_${sha256(viewer.personId ?? '').slice(0, 12)}`;
}

function isRemembered<Row>({ visit, list }: ListProps<Row>): boolean {
  return (
    !list.opensWhole &&
    visit.viewer.personId !== null &&
    visit.request.method === 'GET' &&
    visit.path === list.path
  );
}

/**
 * The address of the last view, for somebody who follows a link from another page to the bare list. A program, a bookmark and the
 * list's own « Toutes » get the whole list.
 */
export function lastViewAddress<Row>(props: ListProps<Row>): string | null {
  const { url, request } = props.visit;
  const remembered = props.visit.cookie(cookieName(props.visit));
  const referer = request.headers.get('referer') ?? '';
  const from = URL.canParse(referer) ? new URL(referer) : null;
  if (!remembered || !isRemembered(props) || url.search !== '' || from?.host !== url.host) return null;
  const query = storedParameters(props.list, Buffer.from(remembered, 'base64url').toString());
  const isFromList = from.pathname.replace(/^\/en(?=\/)/, '') === props.visit.address;
  return isFromList || query.size === 0 ? null : `${url.pathname}?${query}`;
}

/** The `set-cookie` value that remembers this view, without its search or the page's own parameters, such as a year. Null when nothing changes. */
export function lastViewCookie<Row>(props: ListProps<Row>): string | null {
  const { visit, list, query } = props;
  const { url, request, site } = visit;
  if (!isRemembered(props) || isPrefetch(request) || isBlocked(query)) return null;
  const view = storedText(list, { ...query, search: '', kept: [] });
  const value = Buffer.from(view).toString('base64url');
  // The address that follows an action often holds nothing but its notice.
  const isChosen = value !== '' || url.search === '' || request.headers.has(mainOnlyHeader);
  if (!isChosen || value === (visit.cookie(cookieName(visit)) ?? '') || value.length > lengthMax) return null;
  return writeCookie(site, cookieName(visit), value, { maxAge: value ? keptSeconds : 0, path: url.pathname });
}
