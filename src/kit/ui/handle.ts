import { randomBytes } from 'node:crypto';
import { addressIn, type Lang } from '../base/i18n.ts';
import { MemoryShort, retryWithRoom } from '../base/memory-room.ts';
import { QueueFull, runForVisitor } from '../base/visitor-work.ts';
import type { Ctx } from '../context/ctx.ts';
import { splitScope } from '../context/scope.ts';
import type { Viewer } from '../context/viewer.ts';
import { asDiskFull, DatabaseUnavailable } from '../db/database-error.ts';
import { readCookie } from '../formats/cookies.ts';
import { type Form, formOf, formValuesMax, receivedForms } from '../http/form.ts';
import { markSaved } from '../http/just-saved.ts';
import { jsonRefusal } from '../http/open-route.ts';
import type { Route } from '../http/route.ts';
import { Stop, type StopReason } from '../http/stop.ts';
import { keepOrForget, stopOtherAuthorsSave } from '../http/unsent/after-post.ts';
import { keepUntilSignIn } from '../http/unsent/kept-forms.ts';
import type { SiteFrame, Visit } from '../http/visit.ts';
import { withDeferredParts } from './deferred.tsx';
import { refusalPage } from './refusal-page.tsx';

export type Log = (line: Readonly<Record<string, unknown>>) => void;

export interface VisitParts {
  readonly request: Request;
  readonly lang: Lang;
  readonly params: Readonly<Record<string, string>>;
  readonly ctx: Ctx;
  readonly viewer: Viewer;
  readonly site: SiteFrame;
}

/** A body is read once, and the 503 page builds a second visit for the same request. */
const forms = new WeakMap<Request, Promise<Form>>();

/** Builds the visit that a screen receives from the bare request. */
export function visitOf(parts: VisitParts): Visit {
  const { request, lang } = parts;
  const url = new URL(request.url);
  url.search = url.search.replaceAll('%00', '');
  const address = lang === 'en' ? url.pathname.replace(/^\/en(?=\/|$)/, '') || '/' : url.pathname;
  return {
    ...parts,
    ctx: {
      ...parts.ctx,
      requester: parts.viewer,
      formAddress: request.method === 'POST' ? address + url.search : undefined,
    },
    began: parts.ctx.live.moment(),
    url,
    address,
    path: splitScope(address).path,
    href: (to) => addressIn(lang, to),
    form: async () => {
      const form = forms.get(request) ?? readSmallForm(request, lang);
      forms.set(request, form);
      receivedForms.set(request, await form);
      return form;
    },
    cookie: (name) => readCookie(request, name),
  };
}

/** Checks the gate, runs the screen, and catches. No stack trace ever reaches a page. */
export async function runScreen(route: Route, visit: Visit, log: Log): Promise<Response> {
  const refusal = route.open || isForPrograms(visit) ? jsonRefusal : refusalPage;
  try {
    if (route.gate.kind !== 'public') {
      if (visit.viewer.personId === null) return await signInFirst(route, visit);
      if (route.gate.kind === 'permission' && !route.gate.admits(visit.viewer))
        throw new Stop(route.gate.others ?? 'FORBIDDEN');
    }
    const response = await (route.method === 'POST' && !route.open
      ? runForm(route, visit)
      : runPage(route, visit));
    return await withDeferredParts(visit, response);
  } catch (error) {
    if (error instanceof QueueFull) {
      const response = refusal(visit, 'TOO_MANY_REQUESTS', undefined, error.explanation);
      response.headers.set('retry-after', String(error.retrySeconds));
      return response;
    }
    if (error instanceof Stop) {
      return error.reason === 'SIGN_IN_FIRST'
        ? signInFirst(route, visit)
        : refusal(visit, error.reason, undefined, error.explanation, error.page);
    }
    return answerFailure(route, visit, error, log);
  }
}

/** Anybody can get an applicant's or a company's account. */
function isVisitor({ mandates }: Viewer): boolean {
  return mandates.every(({ role }) => ['beneficiary', 'company_manager', 'company_member'].includes(role));
}

function runPage(route: Route, visit: Visit): Response | Promise<Response> {
  if (route.method !== 'GET') return route.screen(visit);
  const draw = (): Promise<Response> => retryWithRoom(() => route.screen(visit));
  return route.gate.kind === 'public' && isVisitor(visit.viewer) ? runForVisitor(draw) : draw();
}

/** A form that wrote something is confirmed. A public one always is: whether it wrote may tell that an address is known. */
async function runForm(route: Route, visit: Visit): Promise<Response> {
  await stopOtherAuthorsSave(route, visit);
  let hasWritten = false;
  const afterWrite = (): void => {
    hasWritten = true;
  };
  const response = await route.screen({ ...visit, ctx: { ...visit.ctx, afterWrite } });
  keepOrForget(route, visit, response, hasWritten);
  const isConfirmed = !route.unconfirmed && (hasWritten || route.gate.kind === 'public');
  return isConfirmed && response.status === 303 ? markSaved(visit, response, 'recorded') : response;
}

/** Logs an unexpected error under a reference that the answer gives. An outage of the database is thrown again. */
export function answerFailure(route: Route, visit: Visit, error: unknown, log: Log): Response {
  const unavailable = asDiskFull(error) ?? error;
  if (unavailable instanceof DatabaseUnavailable) throw unavailable;
  const refusal = route.open || isForPrograms(visit) ? jsonRefusal : refusalPage;
  if (error instanceof MemoryShort) {
    log({ level: 'warn', part: 'memory', route: `${route.method} ${route.path}`, error: error.message });
    const response = refusal(visit, 'MEMORY_SHORT');
    response.headers.set('retry-after', '60');
    return response;
  }
  const reference = randomBytes(4).toString('hex');
  log({
    level: 'error',
    reference,
    // The route's pattern, never the address: an address may hold the secret of a personal link.
    route: `${route.method} ${route.path}`,
    error: error instanceof Error ? error.stack : String(error),
  });
  return refusal(visit, 'FAILED', reference);
}

/** A refusal before any route was found. */
export function refuseVisit(visit: Visit, reason: StopReason): Response {
  return isForPrograms(visit) ? jsonRefusal(visit, reason) : refusalPage(visit, reason);
}

/** Who asks for JSON is told in JSON that there is none. */
export function isForPrograms({ path }: Visit): boolean {
  return path.startsWith('/api/') || path.endsWith('.json');
}

async function signInFirst(route: Route, visit: Visit): Promise<Response> {
  const { back, cookie } =
    route.method === 'POST'
      ? await keepUntilSignIn(route, visit)
      : { back: visit.address + visit.url.search, cookie: null };
  const location = visit.href(`/connexion?vers=${encodeURIComponent(back)}`);
  return new Response(null, { status: 303, headers: { location, ...(cookie && { 'set-cookie': cookie }) } });
}

async function readSmallForm(request: Request, lang: Lang): Promise<Form> {
  const type = request.headers.get('content-type') ?? '';
  if (!/^(application\/x-www-form-urlencoded|multipart\/form-data)\b/i.test(type))
    throw new Stop('BODY_UNREADABLE');
  try {
    if (/^multipart/i.test(type)) return formOf(await request.formData(), lang);
    // `text` reads the socket directly; `formData` first builds a web request and its stream.
    const values = new URLSearchParams(await request.text());
    if (values.size > formValuesMax) throw new Stop('BODY_TOO_LARGE');
    return formOf(values, lang);
  } catch (error) {
    if (error instanceof Stop) throw error;
    throw new Stop('BODY_UNREADABLE');
  }
}
