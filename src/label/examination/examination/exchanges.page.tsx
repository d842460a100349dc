import { RequestSigns, RequestTurns } from '#intake/parts.tsx';
import { type AskedRequest, listRequests, saidMax, type TeamAnswer } from '#intake/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Choice } from '#kit/forms/fields.tsx';
import { toOne } from '#kit/forms/mailed.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { personName } from '#people/public.ts';
import { ownDossier } from '../../candidature/candidatures/access.page.ts';
import { type DepositStub, listDeposits } from '../../candidature/candidatures/deposits.queries.ts';
import { fileCrumbs } from '../../candidature/candidatures/navigation.component.tsx';
import { fileNow } from '../../candidature/candidatures/progress.queries.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { ExpectedLine } from '../../candidature/candidatures/status.component.tsx';
import { labelPermissions } from '../../core/permissions.ts';
import { callItems } from '../../model/call-items.rules.ts';
import { eventsFor } from '../../model/candidature-steps.rules.ts';
import { labelRequests } from '../../model/request-life.rules.ts';
import { actionInput } from './access.page.ts';
import { requestRefusals, requestWords } from './messages.ts';
import { aboutWhat, wording } from './request-thread.component.tsx';
import { answerRequest } from './requests.actions.ts';

function choiceOf(answer: TeamAnswer, lang: Lang): Choice {
  return answer.how === 'corrected'
    ? { value: `version-${answer.version}`, label: requestWords.corrected[lang](answer.version) }
    : { value: answer.how, label: requestWords[answer.how][lang] };
}

function howField(deposits: readonly DepositStub[]): FormField<TeamAnswer> {
  const corrections = deposits.map(({ number }): TeamAnswer => ({ how: 'corrected', version: number }));
  const answers: TeamAnswer[] = [{ how: 'explained' }, ...corrections, { how: 'promised' }];
  return ask
    .one(requestWords.answerAs, answers, choiceOf, { prompt: false })
    .codes({ default: 'HOW_REQUIRED' });
}

/** The team answers one request: in words, by a version filed since, or by the next one. Its fields end with the request's number. */
const answer = fieldForm({
  load: async (visit) => {
    const { id, slug, organisationId } = await ownDossier(visit);
    const requestId = await hiddenField(visit, 'request');
    const request = found(
      (await listRequests(visit.ctx, labelRequests, id)).find((one) => one.id === requestId),
    );
    if (!may(visit.viewer, labelPermissions, 'candidature.file', organisationId)) throw new Stop('FORBIDDEN');
    return { slug, request, deposits: await listDeposits(visit.ctx, id) };
  },
  fields: (_, { request: { number, reason, at }, deposits }) =>
    ask
      .group({
        // The action says why an earlier version is no answer.
        answer: howField(deposits)
          .askedAs(howField(deposits.filter((one) => one.at >= at)))
          .named(`how-${number}`)
          .askedIf(reason !== 'question'),
        said: ask
          .long(requestWords.yourAnswer, { lines: 4, max: saidMax })
          .ifBlank('')
          .named(`said-${number}`),
      })
      .check(
        (typed) =>
          typed.answer.how === 'explained' && !typed.said && { field: 'said', code: 'ANSWER_REQUIRED' },
      ),
  form: ({ lang }, { slug, request: { id, number, reason, state } }) => {
    const w = inLang(requestWords, lang);
    return {
      path: `/candidatures/${slug}/dossier/echanges`,
      hidden: {
        request: id,
        number: String(number),
        ...(reason === 'question' && { [`how-${number}`]: 'explained' }),
      },
      folded: state === 'asked' ? undefined : w.addAnswer,
      about: w.request(number),
      button: w.answer,
    };
  },
  mails: toOne,
  act: async (visit, { request }, { once, values }) => {
    const input = { ...actionInput(visit, once), ...values, requestId: request.id };
    const done = await answerRequest(visit.ctx, visit.viewer, input);
    if (done.ok) return done;
    return refuse(
      ...done.refusals.map((code) =>
        code === 'NO_CORRECTION_ASKED' || code === 'VERSION_BEFORE_REQUEST'
          ? { code, field: 'answer' }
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
