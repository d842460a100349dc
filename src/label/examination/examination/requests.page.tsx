import { dueField, messageField, RequestSigns, reasonNames } from '#intake/parts.tsx';
import { correctionReasons, listRequests } from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { deskFrame } from '../../candidature/candidatures/desk.component.tsx';
import { toTeam } from '../../candidature/candidatures/mailed.component.ts';
import { instructionRefusals, instructionWords } from '../../core/office.messages.ts';
import { eventsFor } from '../../model/candidature-steps.rules.ts';
import { labelRequests } from '../../model/request-life.rules.ts';
import { actionInput, deskWithItems } from './access.page.ts';
import { itemField } from './item-field.component.ts';
import { requestRefusals, requestWords } from './messages.ts';
import { aboutWhat, wording } from './request-thread.component.tsx';
import { openRequest } from './requests.actions.ts';

export const newRequest = fieldForm({
  load: deskWithItems,
  fields: (_, { file, items }) => {
    const w = requestWords;
    const reasons = { ...reasonNames, question: w.askQuestion };
    return {
      item: itemField(w.item, items, w.whole).ifBlank(null),
      reason: ask
        .choice(w.reason, reasons, { among: ['question', ...correctionReasons], prompt: false })
        .codes({ default: 'REASON_REQUIRED' }),
      said: messageField(w.message, 6),
      due: dueField(),
      clock: ask
        .choice(w.clock, { continue: w.continue, reset: w.reset }, { prompt: false })
        .ifBlank('continue')
        .askedIf(file.state === 'filed'),
    };
  },
  form: ({ lang }, { file }) => ({
    path: `/instruction/${file.slug}/demandes`,
    button: requestWords.send[lang],
  }),
  mails: toTeam,
  act: (visit, _, { once, values }) =>
    openRequest(visit.ctx, visit.viewer, { ...actionInput(visit, once), request: values }),
  refusals: requestRefusals,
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
    ...(await deskFrame(visit, file, 'requests')),
    body: (
      <>
        <Card title={title}>
          <p>{w.listLead}</p>
          {requests.length === 0 && <p>{w.none}</p>}
        </Card>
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
