import { isDeepStrictEqual } from 'node:util';
import {
  type AskedRequest,
  type Check,
  missingText,
  type RequestClosing,
  type RequestDraft,
  type RequestMessage,
  resolutionRefusal,
  saidMax,
  type Upload,
} from '#intake/public.ts';
import { attachFiles, recordCompleteness, requestWrites, storeFiles } from '#intake/writes.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { withoutAgeDates } from '#kit/questionnaire/age.ts';
import { afterFiling, missingFiles } from '#kit/questionnaire/files.ts';
import { proposeApplicant } from '#register/writes.ts';
import { attachedFiles } from '../applications/drafts.queries.ts';
import { endsTerms, filedRequest, mayCorrect, owesSiret } from '../applications/forms.rules.ts';
import { type News, tell } from '../applications/notify.actions.ts';
import { applicationsById } from '../applications/queries.ts';
import { ownFieldsOf } from '../calls/own-fields.messages.ts';
import { fileFacts } from '../core/mail-facts.messages.ts';
import { holdEnvelopes } from '../ledger/locking.queries.ts';
import { recordAct } from '../ledger/record.actions.ts';
import { type Application, type Request, storedStatements } from '../model/application.rules.ts';
import { takesRequests } from '../model/application-state.rules.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { fundingRequests } from '../model/requests.rules.ts';
import { isApplicant, mayQuestion, stopIfInterested } from '../model/rights.rules.ts';
import type { FundingTables } from '../model/tables.ts';
import { exchangeMails } from './messages.ts';
import { requestsOf } from './queries.ts';

const { storeRequests, addTurn, turnRequest, resolveRequests } = requestWrites(fundingRequests);

export const askedReasons = ['question', 'missing', 'incorrect'] as const;

type Side = 'manager' | 'applicant';
type Answer = Promise<Result<unknown, Objection>>;

interface Scene {
  readonly tx: Tx;
  readonly at: Date;
  readonly application: Application;
  readonly requests: readonly AskedRequest[];
}

export function stopUnlessSide(hand: ActionContext, application: Application, side: Side): void {
  if (side === 'manager') stopIfInterested(hand, application);
  if (!(side === 'manager' ? mayQuestion : isApplicant)(hand, application)) throw new Stop('FORBIDDEN');
}

/** Runs an action on the application as it is under its envelope's lock, which decisions take too, then mails the other side. */
function exchange(
  hand: ActionContext,
  side: Side,
  seen: Application,
  sent: Sent | Submitted<unknown>,
  work: (scene: Scene) => Promise<Result<Omit<News, 'to'> & { readonly event: string }, Objection>>,
): Answer {
  stopUnlessSide(hand, seen, side);
  return recordAct<string>(
    hand,
    side === 'manager' ? 'envelope.manage' : 'funding.apply',
    sent,
    async (tx) => {
      await holdEnvelopes(tx, [seen.call.envelope.id]);
      const db = readOnly(tx);
      const application = present(
        (await applicationsById({ db }, [seen.id]))[0],
        'an application is never removed',
      );
      if (!takesRequests(application)) return refuse({ field: null, code: 'NOT_NOW' });
      const done = await work({
        tx,
        at: hand.ctx.now(),
        application,
        requests: await requestsOf({ db }, seen.id),
      });
      if (!done.ok) return done;
      const { event, ...news } = done.value;
      await tell(tx, [{ ...news, hand, application, to: [side === 'manager' ? 'applicant' : 'manager'] }]);
      return ok({ event, subject: applicationSubject(seen.id) });
    },
  );
}

function askedNews(said: string, due: string | null): Omit<News, 'to'> {
  return due === null
    ? { subject: 'asked', says: exchangeMails.asked, text: said }
    : { subject: 'asked', says: exchangeMails.askedBy, text: said, day: due };
}

/** Asks the applicant a question, a document or a correction. */
export function askApplicant(hand: ActionContext, seen: Application, sent: Submitted<RequestDraft>): Answer {
  const { reason, said, due } = sent.values;
  return exchange(hand, 'manager', seen, sent, async ({ tx, at }) => {
    if (reason === 'incorrect' && seen.decision !== null)
      return refuse({ field: 'reason', code: 'ALREADY_DECIDED' });
    await storeRequests(tx, at, hand.viewer, seen.id, [
      { reason, said, due, item: null, about: null, clock: null },
    ]);
    return ok({ event: 'request.opened', ...askedNews(said, due) });
  });
}

/** Until the decision. A result closes the open requests for documents; an incomplete application gets one for all that it lacks. */
export function checkApplication(hand: ActionContext, seen: Application, sent: Submitted<Check>): Answer {
  const check = sent.values;
  stopUnlessSide(hand, seen, 'manager');
  return recordAct<string>(hand, 'envelope.manage', sent, async (tx) => {
    await holdEnvelopes(tx, [seen.call.envelope.id]);
    const [application] = await applicationsById({ db: readOnly(tx) }, [seen.id]);
    if (application?.decision !== null) return refuse({ field: null, code: 'NOT_NOW' });
    const at = hand.ctx.now();
    for (const { id, reason, state } of await requestsOf({ db: readOnly(tx) }, seen.id)) {
      if (check.outcome === 'unchecked' || reason !== 'missing' || state === 'resolved') continue;
      const resolution = state === 'answered' ? 'modification' : 'withdrawn';
      await resolveRequests(tx, at, hand.viewer, seen.id, { requestId: id, resolution });
    }
    if (check.missing) {
      const [said, due] = [missingText(check.missing), check.missing.due];
      await storeRequests(tx, at, hand.viewer, seen.id, [
        { reason: 'missing', said, due, item: null, about: null, clock: null },
      ]);
      await tell(tx, [{ ...askedNews(said, due), hand, application, to: ['applicant'] }]);
    }
    const also = [await recordCompleteness(tx, at, hand.viewer, seen.id, check.outcome)];
    // The journal is public, and does not tell the result.
    return ok({ event: 'application.examined', subject: applicationSubject(seen.id), also });
  });
}

export function repeatRequest(
  hand: ActionContext,
  seen: Application,
  sent: Submitted<RequestMessage>,
  id: string,
): Answer {
  const { said, due } = sent.values;
  return exchange(hand, 'manager', seen, sent, async ({ tx, at, requests }) => {
    if (found(requests.find((one) => one.id === id)).state === 'resolved')
      return refuse({ field: null, code: 'REQUEST_RESOLVED' });
    await addTurn(tx, at, hand.viewer, id, { kind: 'asked', said, due });
    await turnRequest(tx, id, 'asked', due);
    return ok({ event: 'request.repeated', ...askedNews(said, due) });
  });
}

export function closeRequest(
  hand: ActionContext,
  seen: Application,
  sent: Submitted<RequestClosing>,
  requestId: string,
): Answer {
  const how = { ...sent.values, requestId };
  return exchange(hand, 'manager', seen, sent, async ({ tx, at, requests }) => {
    const code = resolutionRefusal(found(requests.find((one) => one.id === how.requestId)), how.resolution);
    if (code) return refuse({ field: null, code });
    await resolveRequests(tx, at, hand.viewer, seen.id, how);
    return ok({
      event: 'request.resolved',
      subject: 'requestClosed',
      says: exchangeMails.closed,
      text: how.said,
    });
  });
}

/** Answers with a text, files or both. The files are kept in the request's slot. */
export async function answerRequest(hand: ActionContext, seen: Application, sent: Sent, id: string): Answer {
  await storeFiles(hand.ctx, sent.files);
  return exchange(hand, 'applicant', seen, sent, async ({ tx, at, requests }) => {
    const read = new FormReader<'REQUEST_RESOLVED' | 'ANSWER_REQUIRED'>(sent.form);
    const said = read.has('said') ? read.text('said', saidMax) : '';
    if (said === '' && sent.files.length === 0) read.object('said', 'ANSWER_REQUIRED');
    if (found(requests.find((one) => one.id === id)).state === 'resolved')
      read.object(null, 'REQUEST_RESOLVED');
    const checked = read.result(null);
    if (!checked.ok) return checked;
    await addTurn(tx, at, hand.viewer, id, { kind: 'explained', said });
    await turnRequest(tx, id, 'answered');
    const addedBy = `person/${hand.viewer.personId}`;
    await attachFiles(tx, sent.files, { subject: applicationSubject(seen.id), slot: id, at, addedBy });
    return ok({
      event: 'request.answered',
      subject: 'answered',
      says: exchangeMails.answered,
      text: said,
      facts: fileFacts(sent.files),
    });
  });
}

/** Whether a founder gives a first SIRET, with nothing but what `giveSiret` asks. Jurors have nothing to score again. */
function onlyNamesCompany(application: Application, request: Request): boolean {
  const questionnaire = questionnaireOf(application.call.rules);
  const project = (one: Request): object => ({
    ...storedStatements(one),
    ...{
      siret: null,
      country: null,
      registration: null,
      beneficiary: '',
      deMinimisCents: null,
      linkedSirens: null,
    },
    replies: withoutAgeDates(questionnaire, one.replies),
  });
  return (
    owesSiret(application) &&
    request.siret !== null &&
    isDeepStrictEqual(project(application), project(request))
  );
}

/** A founder's first SIRET also proposes the link to a listed company, as a sign-up's does. */
async function addVersion(
  tx: Tx,
  { viewer }: ActionContext,
  application: Application,
  request: Request,
  at: Date,
): Promise<{ readonly version: number; readonly lapsedTerms: number | undefined }> {
  const [previous, content] = [storedStatements(application), storedStatements(request)];
  const version = application.version + 1;
  const lapsedTerms = endsTerms(application, request) ? application.proposal?.version : undefined;
  const namesCompany = onlyNamesCompany(application, request) || undefined;
  await tx
    .withTables<FundingTables>()
    .insertInto('funding.application_version')
    .values({
      application_id: application.id,
      version,
      previous: JSON.stringify(previous),
      content: JSON.stringify({ ...content, legalUnit: legalUnitOf(request), lapsedTerms, namesCompany }),
      at,
    })
    .execute();
  const { siret } = request;
  if (owesSiret(application) && siret && viewer.personId)
    await proposeApplicant(
      tx,
      { organisationId: application.organisationId, personId: viewer.personId, siret },
      at,
    );
  return { version, lapsedTerms };
}

/** Adds a version of the application, which answers the open requests for a correction. */
export function correctApplication(
  hand: ActionContext,
  seen: Application,
  sent: Submitted<Request>,
  lang: Lang,
): Answer {
  return exchange(hand, 'applicant', seen, sent, async ({ tx, at, application, requests }) => {
    if (!mayCorrect(application, hand.ctx.now())) return refuse({ field: null, code: 'NO_CORRECTION_ASKED' });
    const files = await attachedFiles({ db: readOnly(tx) }, seen.id);
    const { call } = application;
    const missing = missingFiles(filedRequest(call, sent.values), ownFieldsOf(call.rules), files, lang);
    if (missing.length > 0) return refuse(...missing);
    if (isDeepStrictEqual(storedStatements(application), storedStatements(sent.values)))
      return refuse({ field: null, code: 'NOTHING_CHANGED' });
    const { version, lapsedTerms } = await addVersion(tx, hand, application, sent.values, at);
    for (const { id } of requests.filter((one) => one.reason === 'incorrect' && one.state !== 'resolved')) {
      await addTurn(tx, at, hand.viewer, id, { kind: 'corrected', said: '', version });
      await turnRequest(tx, id, 'answered');
    }
    return ok({
      event: 'application.corrected',
      subject: 'corrected',
      says: exchangeMails[lapsedTerms ? 'termsLapsed' : 'corrected'],
      after: { ...application, ...sent.values },
    });
  });
}

export type NewCompany = Required<
  Pick<Request, 'beneficiary' | 'replies' | 'deMinimisCents' | 'linkedSirens'>
> & {
  readonly siret: string;
};

/** A founder names the company that now exists. The rest of the application, and any proposed terms, stay. */
export function giveSiret(hand: ActionContext, seen: Application, sent: Submitted<NewCompany>): Answer {
  return exchange(hand, 'applicant', seen, sent, async ({ tx, at, application }) => {
    if (!owesSiret(application)) return refuse({ field: null, code: 'CHANGED_MEANWHILE' });
    await addVersion(
      tx,
      hand,
      application,
      { ...application, ...sent.values, country: null, registration: null },
      at,
    );
    return ok({
      event: 'application.corrected',
      subject: 'corrected',
      says: exchangeMails.corrected,
      after: { ...application, ...sent.values },
    });
  });
}

/** Attaches a document to an application that may be corrected. The files that were submitted stay. */
export async function attachLater(hand: ActionContext, seen: Application, sent: Submitted<Upload>): Answer {
  const upload = sent.values;
  await storeFiles(hand.ctx, upload.files);
  return exchange(hand, 'applicant', seen, sent, async ({ tx, at, application }) => {
    if (!mayCorrect(application, hand.ctx.now())) return refuse({ field: null, code: 'NO_CORRECTION_ASKED' });
    const [slot, addedBy] = [upload.slot + afterFiling, `person/${hand.viewer.personId}`];
    await attachFiles(tx, upload.files, { subject: applicationSubject(seen.id), slot, at, addedBy });
    return ok({
      event: 'piece.added',
      subject: 'attached',
      says: exchangeMails.attached,
      facts: fileFacts(upload.files),
    });
  });
}
