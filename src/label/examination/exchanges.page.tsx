import { RequestSigns, RequestTurns } from '#intake/parts.tsx';
import { type AskedRequest, listRequests } from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { readForm } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { personName } from '#people/public.ts';
import { ownDossier } from '../candidatures/access.page.ts';
import { type DepositStub, listDeposits } from '../candidatures/deposits.queries.ts';
import { dossierTabs, fileCrumbs } from '../candidatures/navigation.component.tsx';
import { fileNow } from '../candidatures/progress.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { ExpectedLine } from '../candidatures/status.component.tsx';
import { labelPermissions } from '../core/permissions.ts';
import { callItems } from '../model/call-items.rules.ts';
import { eventsFor } from '../model/candidature-steps.rules.ts';
import { labelRequests } from '../model/request-life.rules.ts';
import { actionInput } from './access.page.ts';
import { requestRefusals, requestWords } from './messages.ts';
import { aboutWhat, wording } from './request-thread.component.tsx';
import { answerRequest } from './requests.actions.ts';
import { answerForm } from './requests.rules.ts';

/** The team answers one request: in words, by a version filed since, or by the next one. Its fields end with the request's number. */
const answer = declareForm({
  load: async (visit) => {
    const { id, slug } = await ownDossier(visit);
    const requestId = (await visit.form()).text('request');
    const request = found(
      (await listRequests(visit.ctx, labelRequests, id)).find((one) => one.id === requestId),
    );
    return { slug, request, deposits: await listDeposits(visit.ctx, id) };
  },
  form: ({ lang }, { slug, request, deposits }) => {
    const w = inLang(requestWords, lang);
    const { id, number, reason } = request;
    const since = deposits.filter((one) => one.at >= request.at);
    const choices = [
      { value: 'explained', label: w.explained },
      ...since.map((one) => ({ value: `version-${one.number}`, label: w.corrected(one.number) })),
      { value: 'promised', label: w.promised },
    ];
    const how: Question = {
      kind: 'choice',
      name: `how-${number}`,
      label: w.answerAs,
      prompt: false,
      choices,
    };
    const said: Question = {
      kind: 'long',
      name: `said-${number}`,
      label: w.yourAnswer,
      lines: 4,
      maxlength: 5000,
    };
    return {
      path: `/candidatures/${slug}/dossier/echanges`,
      hidden: {
        request: id,
        number: String(number),
        ...(reason === 'question' && { [how.name]: 'explained' }),
      },
      questions: reason === 'question' ? [said] : [how, said],
      folded: request.state === 'asked' ? undefined : w.addAnswer,
      about: w.request(number),
      button: w.answer,
    };
  },
  act: async (visit, { request }, { form, once }) => {
    const numbered = (field: string | null): string => `${field}-${form.text('number')}`;
    const values = { how: form.text(numbered('how')), said: form.text(numbered('said')) };
    const read = readForm({ ...form, values }, answerForm);
    if (!read.ok)
      return refuse(...read.refusals.map(({ field, code }) => ({ field: numbered(field), code })));
    const input = { ...actionInput(visit, once), requestId: request.id, draft: read.value };
    const done = await answerRequest(visit.ctx, visit.viewer, input);
    if (done.ok) return done;
    return refuse(
      ...done.refusals.map((code) =>
        code === 'NO_CORRECTION_ASKED' || code === 'VERSION_BEFORE_REQUEST'
          ? { code, field: numbered('how') }
          : code,
      ),
    );
  },
  refusals: requestRefusals,
  back: (_, { slug }) => `/candidatures/${slug}/dossier/echanges`,
});

export const postAnswer: Screen = answer.postOn(showExchanges);

/** GET /candidatures/:slug/dossier/echanges: what the office asks the team, the most pressing first; the team answers there. */
export async function showExchanges(visit: Visit): Promise<Response> {
  const { ctx, lang, viewer } = visit;
  const w = inLang(requestWords, lang);
  const candidature = await ownDossier(visit);
  const { slug, id, organisationId } = candidature;
  const file = found(await fileNow(ctx, slug));
  const requests = await listRequests(ctx, labelRequests, id);
  const deposits = await listDeposits(ctx, id);
  const contact = file.contactId && (await personName(ctx, [file.contactId])).get(file.contactId);
  const lead = may(viewer, labelPermissions, 'candidature.file', organisationId);
  const answers = lead && eventsFor(viewer.acting?.role, file.state).includes('round_answered');
  const [open, closed] = [
    requests.filter((one) => one.state !== 'resolved'),
    requests.filter((one) => one.state === 'resolved'),
  ];
  const shown = { visit, candidature, deposits, answers: answers ? 'possible' : 'closed' } as const;
  return page(visit, {
    title: w.exchanges,
    tabs: dossierTabs(lang, slug),
    heading: { lead: w.exchangesLead },
    crumbs: fileCrumbs(lang, slug, candidature.title),
    headers: { 'cache-control': 'private, no-store' },
    body: (
      <>
        {file.standing !== 'historical' && <ExpectedLine visit={visit} expected={file.expected} />}
        {contact && <p>{w.contact(contact)}</p>}
        {file.state === 'to_complete' && (
          <Notice kind="warning" text={w.fileAgain}>
            <p>
              <a class="button" href={visit.href(`/candidatures/${slug}/depot`)}>
                {w.toFiling}
              </a>
            </p>
          </Notice>
        )}
        {!lead && open.length > 0 && <p>{w.leadAnswers}</p>}
        <section aria-labelledby="open">
          <h2 id="open">{w.openTitle}</h2>
          {open.length === 0 && <p>{w.noneOpen}</p>}
          {open.map((request) => (
            <Exchange key={request.id} {...shown} request={request} />
          ))}
        </section>
        {closed.length > 0 && (
          <section aria-labelledby="closed">
            <h2 id="closed">{w.closedTitle}</h2>
            {closed.map((request) => (
              <Exchange key={request.id} {...shown} answers="closed" request={request} />
            ))}
          </section>
        )}
      </>
    ),
  });
}

type ExchangeProps = {
  readonly visit: Visit;
  readonly candidature: Candidature;
  readonly request: AskedRequest;
  readonly deposits: DepositStub[];
  readonly answers: 'possible' | 'closed';
};

function Exchange({ visit, candidature, request, deposits, answers }: ExchangeProps) {
  const { lang } = visit;
  const w = inLang(requestWords, lang);
  const { slug, call } = candidature;
  const items = callItems(call.content);
  const item = items.find((one) => one.key === request.item);
  return (
    <article class="panel" id={`demande-${request.number}`}>
      <h3 class="panel-title">
        {w.request(request.number)}
        {lang === 'fr' ? '\u00a0: ' : ': '}
        {aboutWhat(request, items, lang)}
      </h3>
      <RequestSigns wording={wording} visit={visit} request={request} />
      <RequestTurns
        wording={wording}
        visit={visit}
        request={request}
        versionPath={(number) => `/candidatures/${slug}/depots/${number}`}
      />
      {request.clock === 'reset' && request.state !== 'resolved' && <p>{w.clockReset}</p>}
      {item && request.state !== 'resolved' && (
        <p>
          <a href={visit.href(`/candidatures/${slug}${item.path}`)}>{w.goThere}</a>
        </p>
      )}
      {answers === 'possible' && <answer.Form visit={visit} thing={{ slug, request, deposits }} />}
    </article>
  );
}
