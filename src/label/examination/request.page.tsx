import { inLang } from '#kit/base/i18n.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { readForm } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import type { FileNow } from '../candidatures/progress.queries.ts';
import { ExpectedLine } from '../candidatures/status.component.tsx';
import { instructionWords } from '../core/office.messages.ts';
import { mayInstruct } from '../core/office.permissions.ts';
import type { CallItem } from '../model/call-items.rules.ts';
import { eventsFor } from '../model/candidature-steps.rules.ts';
import { resolutionsOf } from '../model/request-life.rules.ts';
import { actionInput, deskWithItems } from './access.page.ts';
import { deskCrumbs, deskFrame } from './desk.component.tsx';
import { requestRefusals, requestWords, resolutionNames } from './messages.ts';
import { aboutWhat, RequestSigns, RequestTurns } from './request-thread.component.tsx';
import { repeatRequest, resolveRequest } from './requests.actions.ts';
import type { AskedRequest } from './requests.queries.ts';
import { listRequests } from './requests.queries.ts';
import { againForm, resolutionForm } from './requests.rules.ts';

interface RequestOnDesk {
  readonly file: FileNow;
  readonly items: readonly CallItem[];
  readonly request: AskedRequest;
  readonly path: string;
}

async function loadRequest(visit: Visit): Promise<RequestOnDesk> {
  const { file, items } = await deskWithItems(visit);
  const requests = await listRequests(visit.ctx, file.id);
  const request = found(requests.find((one) => one.id === visit.params['id']));
  return { file, items, request, path: `/instruction/${file.slug}/demandes/${request.id}` };
}

const repetition = declareForm({
  load: loadRequest,
  form: ({ lang }, { path }) => {
    const w = inLang(requestWords, lang);
    return {
      path,
      questions: [
        { kind: 'long', name: 'said', label: w.message, lines: 4, maxlength: 5000 },
        { kind: 'day', name: 'due', label: w.until, optional: true },
      ],
      button: { label: w.sendAgain, kind: 'secondary' },
    };
  },
  act: async (visit, { request }, { form, once }) => {
    const read = readForm(form, againForm);
    if (!read.ok) return read;
    const input = { ...actionInput(visit, once), ...read.value, requestId: request.id };
    return repeatRequest(visit.ctx, visit.viewer, input);
  },
  refusals: requestRefusals,
  faultFields: { DUE_PAST: 'due' },
  back: (_, { path }) => path,
});

const closing = declareForm({
  load: loadRequest,
  form: ({ lang }, { path, request }) => {
    const w = inLang(requestWords, lang);
    const choices = resolutionsOf(request).map((one) => ({ value: one, label: resolutionNames[one][lang] }));
    return {
      path: `${path}/cloture`,
      questions: [
        { kind: 'choice', name: 'resolution', label: w.how, width: 'medium', prompt: false, choices },
        { kind: 'long', name: 'closing', label: w.lastWord, optional: true, lines: 2, maxlength: 5000 },
      ],
      button: w.closeNow,
    };
  },
  act: async (visit, { request }, { form, once }) => {
    const read = readForm(form, resolutionForm);
    if (!read.ok) return read;
    const { resolution, closing: said } = read.value;
    const input = { ...actionInput(visit, once), resolution, said, requestId: request.id };
    return resolveRequest(visit.ctx, visit.viewer, input);
  },
  refusals: requestRefusals,
  faultFields: { NOT_ANSWERED: 'resolution' },
  back: (_, { path }) => path,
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
    ...deskFrame(visit, file, title),
    crumbs: [
      ...deskCrumbs(lang, file),
      { path: `/instruction/${file.slug}/demandes`, label: instructionWords.requests[lang] },
    ],
    body: (
      <>
        <ExpectedLine visit={visit} expected={file.expected} />
        <section aria-labelledby="about">
          <h2 id="about">{aboutWhat(request, items, lang)}</h2>
          <RequestSigns visit={visit} request={request} />
          <RequestTurns visit={visit} request={request} slug={file.slug} />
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
