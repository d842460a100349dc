import { followUpForms, RequestSigns, RequestTurns } from '#intake/parts.tsx';
import { type AskedRequest, listRequests, resolutionsOf } from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { deskItemFrame } from '../../candidature/candidatures/desk.component.tsx';
import { toTeam } from '../../candidature/candidatures/mailed.component.ts';
import type { FileNow } from '../../candidature/candidatures/progress.queries.ts';
import { mayInstruct } from '../../core/office.permissions.ts';
import type { CallItem } from '../../model/call-items.rules.ts';
import { eventsFor } from '../../model/candidature-steps.rules.ts';
import { labelRequests } from '../../model/request-life.rules.ts';
import { actionInput, deskWithItems } from './access.page.ts';
import { requestRefusals, requestWords } from './messages.ts';
import { aboutWhat, wording } from './request-thread.component.tsx';
import { repeatRequest, resolveRequest } from './requests.actions.ts';

interface RequestOnDesk {
  readonly file: FileNow;
  readonly items: readonly CallItem[];
  readonly request: AskedRequest;
  readonly path: string;
}

async function loadRequest(visit: Visit): Promise<RequestOnDesk> {
  const { file, items } = await deskWithItems(visit);
  const requests = await listRequests(visit.ctx, labelRequests, file.id);
  const request = found(requests.find((one) => one.id === visit.params['id']));
  return { file, items, request, path: `/instruction/${file.slug}/demandes/${request.id}` };
}

const { repetition, closing } = followUpForms({
  mails: toTeam,
  load: loadRequest,
  back: ({ path }) => path,
  repeat: (visit, { request }, { once, values }) =>
    repeatRequest(visit.ctx, visit.viewer, { ...actionInput(visit, once), ...values, requestId: request.id }),
  resolve: (visit, { request }, { once, values }) =>
    resolveRequest(visit.ctx, visit.viewer, {
      ...actionInput(visit, once),
      ...values,
      requestId: request.id,
    }),
  message: requestWords.message,
  refusals: requestRefusals,
});

export const postAgain: Screen = repetition.postOn(showRequest);
export const postResolution: Screen = closing.postOn(showRequest);

/** GET /instruction/:slug/demandes/:id: one request, all that was said, and how to go on or to end it. */
export async function showRequest(visit: Visit): Promise<Response> {
  const { lang, viewer } = visit;
  const w = inLang(requestWords, lang);
  const loaded = await loadRequest(visit);
  const { file, items, request } = loaded;
  const ends = mayInstruct(viewer) ? resolutionsOf(request) : [];
  const again = ends.length > 0 && eventsFor(viewer.acting?.role, file.state).includes('round_opened');
  const title = w.request(request.number);
  return page(visit, {
    ...(await deskItemFrame(visit, file, 'requests', title)),
    body: (
      <>
        <section aria-labelledby="about">
          <h2 id="about">{aboutWhat(request, items, lang)}</h2>
          <RequestSigns wording={wording} visit={visit} request={request} />
          <RequestTurns
            wording={wording}
            visit={visit}
            request={request}
            versionPath={(number) => `/candidatures/${file.slug}/depots/${number}`}
          />
        </section>
        {ends.length > 0 && (
          <section aria-labelledby="close">
            <h2 id="close">{w.close}</h2>
            <closing.Form visit={visit} thing={loaded} />
          </section>
        )}
        {again && (
          <section aria-labelledby="again">
            <h2 id="again">{w.again}</h2>
            <repetition.Form visit={visit} thing={loaded} />
          </section>
        )}
      </>
    ),
  });
}
