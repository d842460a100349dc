import { RequestSigns, reasonNames } from '#intake/parts.tsx';
import { correctionReasons, listRequests } from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { readForm } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { ExpectedLine } from '../candidatures/status.component.tsx';
import { instructionRefusals, instructionWords } from '../core/office.messages.ts';
import { eventsFor } from '../model/candidature-steps.rules.ts';
import { labelRequests } from '../model/request-life.rules.ts';
import { actionInput, deskWithItems } from './access.page.ts';
import { deskFrame } from './desk.component.tsx';
import { requestRefusals, requestWords } from './messages.ts';
import { aboutWhat, wording } from './request-thread.component.tsx';
import { openRequest } from './requests.actions.ts';
import { requestForm } from './requests.rules.ts';

export const newRequest = declareForm({
  load: deskWithItems,
  form: ({ lang }, { file, items }) => {
    const w = inLang(requestWords, lang);
    const subjects = items.map(({ key, name }) => ({ value: key, label: name[lang] }));
    const reasons = [
      { value: 'question', label: w.askQuestion },
      ...correctionReasons.map((one) => ({ value: one, label: reasonNames[one][lang] })),
    ];
    const clocks = [
      { value: 'continue', label: w.continue },
      { value: 'reset', label: w.reset },
    ];
    const questions: Question[] = [
      { kind: 'choice', name: 'item', label: w.item, prompt: w.whole, choices: subjects },
      { kind: 'choice', name: 'reason', label: w.reason, prompt: false, choices: reasons },
      { kind: 'long', name: 'said', label: w.message, lines: 6, maxlength: 5000 },
      { kind: 'day', name: 'due', label: w.until, optional: true },
    ];
    if (file.state === 'filed')
      questions.push({ kind: 'choice', name: 'clock', label: w.clock, prompt: false, choices: clocks });
    return { path: `/instruction/${file.slug}/demandes`, questions, button: w.send };
  },
  act: async (visit, _, { form, once }) => {
    const read = readForm(form, requestForm);
    if (!read.ok) return read;
    return openRequest(visit.ctx, visit.viewer, { ...actionInput(visit, once), request: read.value });
  },
  refusals: requestRefusals,
  faultFields: { ITEM_UNKNOWN: 'item', DUE_PAST: 'due' },
  next: ({ id }, _, { file }) => `/instruction/${file.slug}/demandes/${id}`,
  back: (_, { file }) => `/instruction/${file.slug}/demandes`,
});

/** GET /instruction/:slug/demandes: what was asked of the team, what waits first, and the form of another request. */
export async function showRequests(visit: Visit): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(requestWords, lang);
  const { file, items } = await deskWithItems(visit);
  const requests = await listRequests(ctx, labelRequests, file.id);
  const title = instructionWords.requests[lang];
  return page(visit, {
    ...deskFrame(visit, file, title),
    body: (
      <>
        <ExpectedLine visit={visit} expected={file.expected} />
        <p>{w.listLead}</p>
        {requests.length === 0 && <p>{w.none}</p>}
        {requests.map((request) => (
          <article key={request.id} class="panel">
            <h2 class="panel-title">
              <a href={visit.href(`/instruction/${file.slug}/demandes/${request.id}`)}>
                {w.request(request.number)}
              </a>
            </h2>
            <p>{aboutWhat(request, items, lang)}</p>
            <RequestSigns wording={wording} visit={visit} request={request} />
          </article>
        ))}
        <section aria-labelledby="nouvelle">
          <h2 id="nouvelle">{w.newTitle}</h2>
          {eventsFor(visit.viewer.acting?.role, file.state).includes('round_opened') ? (
            <newRequest.Form visit={visit} thing={{ file, items }} />
          ) : (
            <Notice kind="info" text={instructionRefusals.NOT_NOW[lang]} />
          )}
        </section>
      </>
    ),
  });
}
