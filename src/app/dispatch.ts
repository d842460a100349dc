// Chooses the mandate, and the territory or council, under which a request runs.

import { addressIn } from '#kit/base/i18n.ts';
import { areaOffWords, isOffered, outlivesArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import {
  linkScope,
  type Scope,
  type ScopeKind,
  scopedPath,
  scopeKindOf,
  scopeKindOfMandate,
  splitScope,
} from '#kit/context/scope.ts';
import { eachMandate, type Mandate, type Role, type Viewer } from '#kit/context/viewer.ts';
import type { Route } from '#kit/http/route.ts';
import { everybody } from '#kit/http/route-line.ts';
import { Stop, type StopReason } from '#kit/http/stop.ts';
import type { SiteFrame, Visit } from '#kit/http/visit.ts';
import { withViewer } from '#kit/http/with-mandate.ts';
import { keepFrame } from '#kit/jobs/progress.ts';
import { type Log, refuseVisit, runScreen } from '#kit/ui/handle.ts';
import { withNoIndex } from '#kit/ui/indexing.ts';
import { findScopeBySlug, mainOrganisation } from '#people/public.ts';
import { checkLinks } from '#site/core/links.page.ts';
import { frenchTextsOn, isKeptFromIndex, withinAreas } from '#site/public.ts';
import { storyFrame } from './example-story/bar.component.tsx';
import { withOwnSite } from './own-sites.ts';
import type { MenuReader } from './workspace-menu.ts';
import { withWriterLimits } from './writer-access.ts';

export interface DispatchParts {
  readonly log: Log;
  /** The territory or council with this slug; the main one for null. */
  findScope(kind: ScopeKind, slug: string | null): Promise<Scope | null>;
  /** The name, menu and colours around this request's page. Only `showsMenu` may cost a query, to leave out the empty pages. */
  frame(visit: Visit, showsMenu?: boolean): Promise<SiteFrame>;
  readonly menu: MenuReader;
}

const team: readonly Role[] = ['territory_lead', 'territory_editor'];

/** The roles that usually work in each section, the one that sees most first. */
const sectionRoles: readonly (readonly [RegExp, readonly Role[]])[] = [
  [/^\/conseil/, ['council_secretariat', 'council_president', 'council_member']],
  [/^\/candidatures/, [...team, 'programme_office', 'deciding_authority', 'expert']],
  [/^\/(appels|instruction|decisions|jury|labels)/, ['programme_office', 'deciding_authority']],
  [/^\/financements/, ['fund_manager', 'operator', 'auditor', 'beneficiary']],
  [/^\/international/, ['programme_office', 'fund_manager']],
  [/^\/mandats/, ['administrator']],
];

/**
 * Runs the screen under each mandate that may fit, until one is not refused. This gives nobody more than switching by
 * hand would. A screen that answers 403 or 404 has written nothing, so running it again is safe.
 */
export async function dispatch(route: Route, asked: Visit, parts: DispatchParts): Promise<Response> {
  const request = await withinAreas(asked);
  if (isSwitchedOff(route, request)) return refuseSwitchedOff(route, request, parts);
  if (route.method !== 'GET') return tryMandates(route, request, parts);
  const pageRead = { isOver: false };
  return tryMandates(route, { ...request, ctx: { ...request.ctx, pageRead } }, parts).finally(() => {
    // A streamed answer goes on reading after this.
    pageRead.isOver = true;
  });
}

function isSwitchedOff({ gate, method }: Route, { ctx, path, url }: Visit): boolean {
  if (isOffered(ctx, { path })) return false;
  return !(method === 'GET' && gate.kind === 'public' && outlivesArea(path, url.searchParams));
}

async function refuseSwitchedOff(route: Route, visit: Visit, parts: DispatchParts): Promise<Response> {
  const screen = (): never => {
    throw new Stop('NOT_FOUND', areaOffWords);
  };
  const framed = { ...visit, site: await parts.frame(visit) };
  return checkLinks(framed, await runScreen({ ...route, gate: everybody(), screen }, framed, parts.log));
}

/** A refusal before any screen runs, in the site's frame. */
export async function refuseInFrame(
  visit: Visit,
  reason: StopReason,
  parts: DispatchParts,
): Promise<Response> {
  const framed = { ...visit, site: await parts.frame(visit) };
  return checkLinks(framed, refuseVisit(framed, reason));
}

/** The frame of a public page, for the waiting page that stands in for it. */
export async function publicFrame(route: Route, visit: Visit, parts: DispatchParts): Promise<SiteFrame> {
  const kind = scopeKindOf(route.path);
  const scope = kind && (await parts.findScope(kind, splitScope(visit.address).slug));
  return parts.frame(kind && scope ? inScope(visit, visit.viewer, kind, scope) : visit);
}

/** Files, streams and frames have no menu. A meeting's pages are fetched again at every ballot. */
const withoutFreshMenu = /\.|^\/(api|en-direct|logos|integrer|conseil\/seances)\b/;

async function tryMandates(route: Route, request: Visit, parts: DispatchParts): Promise<Response> {
  const kind = scopeKindOf(route.path);
  const { slug } = splitScope(request.address);
  // Without a prefix, a public page is the main organisation's, and a tool is that of whoever uses it.
  const fixed =
    kind && (slug !== null || route.gate.kind === 'public') ? await parts.findScope(kind, slug) : null;
  if (slug !== null && fixed === null) return refuseInFrame(request, 'NOT_FOUND', parts);
  const limited = withWriterLimits(route, request.viewer);
  const person =
    kind && fixed && (kind === 'territory' || slug !== null) ? within(limited, kind, fixed) : limited;
  const attempt = async (viewer: Viewer): Promise<Response> => {
    const scope = kind && (fixed ?? (await parts.findScope(kind, ownSlug(viewer.acting, kind))));
    const visit = kind && scope ? inScope(request, viewer, kind, scope) : withViewer(request, viewer);
    const menu = await parts.menu(route, visit, request.viewer);
    const isPublicPage = !menu && route.method === 'GET' && !withoutFreshMenu.test(route.path);
    const site = await parts.frame(visit, isPublicPage || route.preview);
    const frenchTexts = await frenchTextsFor(route, visit, parts.log);
    const story = await storyFrame(route, visit);
    const framed = { ...visit, person: request.viewer, site: { ...site, menu, frenchTexts, story } };
    keepFrame(framed);
    const drawn = await runScreen(await withOwnSite(route, framed), framed, parts.log);
    const response = await checkLinks(framed, drawn, route);
    const isPage = response.status === 200 && response.headers.get('content-type')?.startsWith('text/html');
    if (!isPage || !(await isKeptFromIndex(route, visit))) return response;
    return new Response(withNoIndex(await response.text()), { headers: response.headers });
  };
  const [first = person, ...others] = candidates(route, person);
  let response = await attempt(first);
  if (!isRefusal(response)) return response;
  for (const viewer of others) {
    if (route.upload && request.request.bodyUsed) break;
    const next = await attempt(viewer);
    if (!isRefusal(next)) return next;
    // A refusal that gives its cause tells more than "not found".
    if (response.status === 404) response = next;
  }
  return response;
}

/** For a public English page or embed, as opposed to a file, a stream or an answer for programs. */
async function frenchTextsFor(
  { method, gate, path }: Route,
  visit: Visit,
  log: Log,
): Promise<SiteFrame['frenchTexts']> {
  if (visit.lang !== 'en' || method !== 'GET' || gate.kind !== 'public') return undefined;
  if (/\.|^\/(api\/|en-direct|logos\/)/.test(path)) return undefined;
  // The page is still drawn without them.
  return frenchTextsOn(visit.ctx, visit.path).catch((error: unknown) => {
    log({
      level: 'warn',
      part: 'french-texts',
      error: error instanceof Error ? error.message : String(error),
    });
    return undefined;
  });
}

/** Looks scopes up again only when an organisation changes: it keeps its slug, but its type can be corrected. */
export function createScopeCache(ctx: Pick<Ctx, 'db' | 'live'>): DispatchParts['findScope'] {
  let kept = { version: 0, known: new Map<string, Scope>() };
  return async (kind, slug) => {
    const version = ctx.live.version('people/organisations');
    if (kept.version !== version) kept = { version, known: new Map() };
    const { known } = kept;
    const key = `${kind}/${slug ?? ''}`;
    const scope =
      known.get(key) ??
      (await (slug === null ? mainOrganisation(ctx, kind) : findScopeBySlug(ctx, kind, slug)));
    if (scope) known.set(key, scope);
    return scope;
  };
}

/** The mandates that the gate admits, best first. The session's own comes first wherever its role is usual. */
function candidates({ gate, path }: Route, person: Viewer): Viewer[] {
  const admitted = eachMandate(person).filter((one) => gate.kind !== 'permission' || gate.admits(one));
  if (admitted.length < 2) return admitted;
  const usual =
    scopeKindOf(path) === 'territory'
      ? team
      : (sectionRoles.find(([section]) => section.test(path))?.[1] ?? []);
  const rank = (viewer: Viewer): number => {
    const index = viewer.acting ? usual.indexOf(viewer.acting.role) : -1;
    if (index === -1) return usual.length;
    return viewer === person ? -1 : index;
  };
  return admitted.sort((a, b) => rank(a) - rank(b));
}

function ownSlug(mandate: Mandate | null, kind: ScopeKind): string | null {
  return mandate && scopeKindOfMandate(mandate) === kind ? mandate.organisationSlug : null;
}

/** The person without their mandates in other territories, or other councils. */
function within(viewer: Viewer, kind: ScopeKind, scope: Scope): Viewer {
  const counts = (one: Mandate): boolean =>
    scopeKindOfMandate(one) !== kind || one.organisationId === scope.id;
  const acting = viewer.acting && counts(viewer.acting) ? viewer.acting : null;
  return { ...viewer, acting, mandates: viewer.mandates.filter(counts) };
}

function inScope(request: Visit, viewer: Viewer, kind: ScopeKind, scope: Scope): Visit {
  const visit = withViewer(request, kind === 'territory' ? within(viewer, kind, scope) : viewer);
  const linked = linkScope(kind, scope, request.viewer.mandates);
  return {
    ...visit,
    ctx: { ...visit.ctx, [kind]: scope },
    href: (path) => addressIn(visit.lang, scopedPath(kind, linked, path)),
  };
}

function isRefusal({ status }: Response): boolean {
  return status === 403 || status === 404;
}
