import {
  documentWords,
  dueField,
  followUpForms,
  messageWords,
  RequestSigns,
  RequestTurns,
  replyForm,
  threadWords,
  writingForm,
} from '#intake/parts.tsx';
import {
  type AskedRequest,
  documentFiles,
  isMessage,
  isOpenMessage,
  type RequestDraft,
  saidMax,
} from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { filingWords } from '../applications/drafts.messages.ts';
import { mayCorrect } from '../applications/forms.rules.ts';
import { Pieces, type Reading } from '../applications/list.component.tsx';
import { readingOf } from '../awards/detail.page.tsx';
import { callCrumbs } from '../calls/call.component.tsx';
import { toApplicant, toManager } from '../core/mailed.component.ts';
import type { Application } from '../model/application.rules.ts';
import { takesRequests } from '../model/application-state.rules.ts';
import { applicationPath, exchangesPath } from '../model/paths.rules.ts';
import { isApplicant, mayQuestion, withAnyMandate } from '../model/rights.rules.ts';
import {
  answerRequest,
  askApplicant,
  askedReasons,
  closeRequest,
  repeatRequest,
  stopUnlessSide,
} from './actions.ts';
import { replyToApplicant, writeToManager } from './applicant-messages.actions.ts';
import { Corrections } from './corrections.page.tsx';
import { exchangeWords, reasonNames, exchangeRefusals as refusals, wording } from './messages.ts';
import { correctionsOf, requestsOf } from './queries.ts';

/** The application at this address, for its applicant and those who oversee it. */
export async function privateReading(visit: Visit): Promise<Reading> {
  const reading = await readingOf(visit);
  if (reading.reader === 'public') throw new Stop('NOT_FOUND');
  return reading;
}

interface Thread {
  readonly application: Application;
  readonly request: AskedRequest;
  readonly path: string;
}

function threadOf(application: Application, request: AskedRequest): Thread {
  return { application, request, path: `${exchangesPath(application.id)}/${request.id}` };
}

async function loadThread(
  visit: Visit,
  side: 'manager' | 'applicant',
  kind: 'request' | 'message' = 'request',
): Promise<Thread> {
  const { application } = await privateReading(visit);
  stopUnlessSide(actionContextOf(visit), application, side);
  const all = await requestsOf(visit.ctx, application.id);
  const requests = all.filter((one) => isMessage(one) === (kind === 'message'));
  return threadOf(application, found(requests.find((one) => one.id === visit.params['request'])));
}

function requestFields({ decision }: Application): FormField<RequestDraft> {
  const reason = (among: readonly (typeof askedReasons)[number][]): FormField<(typeof among)[number]> =>
    ask.choice(exchangeWords.expected, reasonNames, { kind: 'radio', among });
  const offered = askedReasons.filter((one) => one !== 'incorrect' || decision === null);
  return ask.group<RequestDraft>({
    reason: reason(askedReasons).askedAs(reason(offered)),
    said: ask.long(exchangeWords.message, { lines: 4, max: saidMax }),
    due: dueField(),
  });
}

const newRequest = fieldForm<Application, string, unknown, FormField<RequestDraft>>({
  refusals,
  load: async (visit) => {
    const { application } = await privateReading(visit);
    stopUnlessSide(actionContextOf(visit), application, 'manager');
    return application;
  },
  fields: (_, application) => requestFields(application),
  form: ({ lang }, { id }) => ({
    path: exchangesPath(id),
    values: { reason: 'question' },
    button: threadWords.send[lang],
  }),
  mails: (visit, application) => toApplicant(visit, { application }),
  act: (visit, application, sent) => askApplicant(actionContextOf(visit), application, sent),
  back: (_, { id }) => `${exchangesPath(id)}?fait=message`,
});

const answer = declareForm<Thread, string, unknown>({
  refusals,
  files: documentFiles,
  load: (visit) => loadThread(visit, 'applicant'),
  form: ({ lang }, { path, request }) => {
    const w = inLang(threadWords, lang);
    return {
      path: `${path}/reponse`,
      questions: [
        {
          kind: 'long',
          name: 'said',
          label: w.yourAnswer,
          optional: request.reason === 'missing',
          maxlength: saidMax,
        },
        {
          kind: 'files',
          name: 'files',
          label: documentWords.files[lang],
          hint: documentWords.filesHint[lang],
          optional: request.reason !== 'missing',
        },
      ],
      folded: request.state === 'asked' ? undefined : w.addAnswer,
      about: exchangeWords.request[lang](request.number),
      button: { label: w.answer, kind: request.reason === 'incorrect' ? 'secondary' : undefined },
    };
  },
  mails: toManager,
  act: (visit, { application, request }, sent) =>
    answerRequest(actionContextOf(visit), application, sent, request.id),
  back: (_, { application }) => `${exchangesPath(application.id)}?fait=message`,
});

const { repetition, closing } = followUpForms<Thread>({
  mails: toApplicant,
  refusals,
  message: exchangeWords.message,
  load: (visit) => loadThread(visit, 'manager'),
  back: ({ application }) => `${exchangesPath(application.id)}?fait=message`,
  repeat: (visit, { application, request }, sent) =>
    repeatRequest(actionContextOf(visit), application, sent, request.id),
  resolve: (visit, { application, request }, sent) =>
    closeRequest(actionContextOf(visit), application, sent, request.id),
});

const writing = writingForm<Application>({
  load: async (visit) => {
    const { application } = await privateReading(visit);
    stopUnlessSide(actionContextOf(visit), application, 'applicant');
    return application;
  },
  target: ({ id }) => ({ path: `${applicationPath(id)}/messages` }),
  mails: (visit, application) => toManager(visit, { application }),
  act: (visit, application, sent) => writeToManager(actionContextOf(visit), application, sent),
  back: ({ id }) => `${exchangesPath(id)}?fait=message`,
});

const reply = replyForm<Thread>({
  load: (visit) => loadThread(visit, 'manager', 'message'),
  target: ({ application, request }) => ({
    path: `${applicationPath(application.id)}/messages/${request.id}`,
  }),
  mails: toApplicant,
  act: (visit, { application, request }, sent) =>
    replyToApplicant(actionContextOf(visit), application, request.id, sent),
  back: ({ application }) => `${exchangesPath(application.id)}?fait=message`,
});

/** GET /financements/dossiers/:id/echanges: both sides read the same page, each with its own forms. */
export const showExchanges: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(exchangeWords, lang);
  const hand = actionContextOf(visit);
  const reading = await privateReading(visit);
  const { application } = reading;
  const path = exchangesPath(application.id);
  const requests = await requestsOf(ctx, application.id);
  const isManager = withAnyMandate(hand, (one) => mayQuestion(one, application));
  const isAuthor = withAnyMandate(hand, (one) => isApplicant(one, application));
  const asks = takesRequests(application) && isManager;
  const answers = takesRequests(application) && isAuthor;
  const mustCorrect = requests.some((one) => one.reason === 'incorrect' && one.state === 'asked');
  const done = visit.url.searchParams.get('fait');
  return page(visit, {
    title: filingWords.exchanges[lang],
    heading: { lead: w.lead },
    crumbs: [
      ...callCrumbs(lang, application.call),
      { path: applicationPath(application.id), label: application.title },
    ],
    notice: done ? { kind: 'success', text: done === 'correction' ? w.corrected : w.sent } : null,
    actions:
      answers && mayCorrect(application, hand.ctx.now())
        ? [
            {
              path: `${applicationPath(application.id)}/correction`,
              label: filingWords.correct[lang],
              main: mustCorrect,
            },
          ]
        : [],
    body: (
      <>
        {requests.length === 0 && !asks && <p>{w.none}</p>}
        {requests.map((request) => {
          const thread = threadOf(application, request);
          const isOpen = request.state !== 'resolved' && !isMessage(request);
          const about = (isMessage(request) ? messageWords.thread[lang] : w.request)(request.number);
          return (
            <article key={request.id} class="panel stack" data-gap="small">
              <h2 class="panel-title">{about}</h2>
              <RequestSigns visit={visit} request={request} wording={wording} />
              <RequestTurns
                visit={visit}
                request={request}
                wording={wording}
                versionPath={(version) => `${path}#version-${version}`}
              />
              <Pieces {...reading} slot={request.id} />
              {isOpenMessage(request) && isManager && <reply.Form visit={visit} thing={thread} />}
              {isOpen && answers && <answer.Form visit={visit} thing={thread} />}
              {isOpen && asks && (
                <closing.Form visit={visit} thing={thread} about={about} folded={threadWords.close[lang]} />
              )}
              {isOpen && asks && (
                <repetition.Form visit={visit} thing={thread} about={about} folded={w.again} />
              )}
            </article>
          );
        })}
        {asks && (
          <section>
            <h2>{filingWords.ask[lang]}</h2>
            <MissingMail visit={visit} />
            <newRequest.Form visit={visit} thing={application} />
          </section>
        )}
        {isAuthor && (
          <section id="ecrire">
            <h2>{messageWords.write[lang]}</h2>
            <writing.Form visit={visit} thing={application} />
          </section>
        )}
        <Corrections {...reading} corrections={await correctionsOf(ctx, application.id)} />
      </>
    ),
  });
};

export const postRequest: Screen = newRequest.postOn(showExchanges);
export const postAnswer: Screen = answer.postOn(showExchanges);
export const postRepetition: Screen = repetition.postOn(showExchanges);
export const postClosing: Screen = closing.postOn(showExchanges);
export const postMessage: Screen = writing.postOn(showExchanges);
export const postReply: Screen = reply.postOn(showExchanges);
