import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { linkIn } from '#kit/base/mail-text.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Objection } from '#kit/http/objection.ts';
import { everybody, those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { addMessage } from '#people/writes.ts';
import { holdValues } from '../actors/values.queries.ts';
import { figurePermissions } from '../core/permissions.ts';
import { allReports, type FactReport, type FactType, factTypes } from '../figures/data/fact.rules.ts';
import { storeSource } from '../sources/actions.ts';
import { answerKey, eraseContacts } from '../updates/claims.actions.ts';
import { claimMailWords } from '../updates/claims.messages.ts';
import { findClaim } from '../updates/corrections.queries.ts';
import { declarationSource, reasonMax } from '../updates/corrections.rules.ts';
import { factsJson, storeFacts } from './facts.actions.ts';
import { publicFacts, withListedParties } from './facts.queries.ts';
import {
  type FactFaultCode,
  factAsGiven,
  type GivenFact,
  readFact,
  typedIn,
  withVisibility,
} from './read-fact.rules.ts';
import { requestWords } from './requests.messages.ts';
import { type FactRequest, findRequest } from './requests.queries.ts';
import type { RequestContent } from './requests.rules.ts';
import { hiderOfRequest } from './visibility.queries.ts';

const requestsPerLink = 50;

export interface TypedRequest {
  readonly type: FactType;
  /** Null to ask for the disputed fact's removal. */
  readonly given: GivenFact | null;
  readonly lang?: Lang | undefined;
  /** The id of a fact that the sender may read, or empty. */
  readonly disputes: string;
  readonly reason: string;
}

export interface GivenRequest extends TypedRequest {
  readonly slug: string;
  readonly token: string;
  readonly once: string;
}

export type SendRefusal = Objection<
  | FactFaultCode
  | 'REQUIRED'
  | 'TOO_LONG'
  | 'ALREADY_DONE'
  | 'CHANGED_SINCE'
  | 'NOTHING_CHANGED'
  | 'TOO_MANY_REQUESTS'
>;

/** `shown` has the facts that the sender may dispute. */
export function readRequest(
  sent: TypedRequest,
  shown: readonly FactReport[],
  at: Date,
): Result<RequestContent, SendRefusal> {
  const disputed = shown.find((one) => one.id === sent.disputes && !one.fromFigures);
  if (disputed === undefined && (sent.disputes !== '' || sent.given === null))
    return refuse({ field: null, code: 'CHANGED_SINCE' });
  const given = sent.given && withVisibility(sent.type, sent.given, disputed);
  const read = given === null ? ok(null) : readFact(sent.type, given, civilDay(at), typedIn(sent.lang));
  const faults: SendRefusal[] = read.ok ? [] : [...read.refusals];
  if (disputed && sent.reason === '') faults.push({ field: 'reason', code: 'REQUIRED' });
  if (sent.reason.length > reasonMax)
    faults.push({ field: 'reason', code: 'TOO_LONG', text: String(reasonMax) });
  if (!read.ok || faults.length > 0) return refuse(...faults);
  const proposed = read.value;
  if (disputed && proposed && factsJson(factAsGiven(disputed)) === factsJson(factAsGiven(proposed)))
    return refuse({ field: null, code: 'NOTHING_CHANGED' });
  return ok({ disputes: disputed?.id ?? null, proposed, reason: sent.reason });
}

/** A company proposes a fact or disputes one. No value changes until the team answers; a dispute is shown meanwhile. */
export async function sendFactRequest(ctx: Ctx, sent: GivenRequest): Promise<Result<null, SendRefusal>> {
  const at = ctx.now();
  const claim = found(await findClaim(ctx.db, sent.slug, sent.token, at));
  if (claim.door !== 'open') throw new Stop('NOT_FOUND');
  const shown = allReports((await publicFacts(ctx, [sent.slug])).get(sent.slug));
  const read = readRequest(sent, shown, at);
  if (!read.ok) return read;
  const { disputes, proposed } = read.value;
  const id = newId(at);
  return runAction<null, SendRefusal>(
    { ...ctx, author: { kind: 'link', id: claim.id, mandateId: null } },
    {
      allowed: everybody(),
      once: sent.once,
      events: { event: 'company_fact.requested', subject: `register/company-fact-request/${id}` },
      work: async (tx) => {
        // The lock makes simultaneous requests count each other.
        await sql`select 1 from register.claim where id = ${claim.id}::uuid for update`.execute(tx);
        const { numAffectedRows } = await sql`
        insert into register.company_fact_request (id, claim_id, actor_id, disputes, proposed, reason, at)
        select ${id}::uuid, ${claim.id}::uuid, ${claim.actorId}::uuid, ${disputes}::uuid,
          ${proposed && factsJson(proposed)}::jsonb, ${sent.reason}, ${at}::timestamptz
        where (select count(*) from register.company_fact_request where claim_id = ${claim.id}::uuid) < ${requestsPerLink}`.execute(
          tx,
        );
        return numAffectedRows ? ok(null) : refuse({ field: null, code: 'TOO_MANY_REQUESTS' });
      },
    },
  );
}

export interface GivenAnswer {
  readonly id: string;
  readonly answer: 'accepted' | 'refused';
  readonly reason: string;
  /** The public address of the company's profile. */
  readonly profileUrl: string;
}

/** The ids of the facts that an answer added and withdrew. */
export interface AnswerEffect {
  readonly added: string | null;
  readonly withdrawn: string | null;
}

type AnswerRefusal = Objection<'ANSWERED_SINCE'>;

/** Accepting withdraws the disputed fact and adds the proposed one, with the company's declaration as its source. */
export async function answerFactRequest(
  ctx: Ctx,
  viewer: Viewer,
  given: GivenAnswer,
): Promise<Result<AnswerEffect, AnswerRefusal>> {
  const mandateId = found(viewer.acting).id;
  const request = found(await findRequest(ctx, given.id));
  const content = request.proposed && (await withListedParties(ctx, request.proposed));
  const at = ctx.now();
  const accept = async (tx: Tx): Promise<AnswerEffect> => {
    await holdValues(tx);
    // The team may have withdrawn or corrected the disputed fact meanwhile.
    const { numAffectedRows } =
      await sql`insert into register.company_fact_withdrawal (fact_id, at, mandate_id)
      select id, ${at}::timestamptz, ${mandateId}::uuid from register.company_fact where id = ${request.disputes}::uuid
      on conflict do nothing`.execute(tx);
    const replaces = numAffectedRows ? request.disputes : null;
    if (content === null) return { added: null, withdrawn: replaces };
    const source = declarationSource(request.name, given.profileUrl, civilDay(request.at));
    const cited = { sourceId: await storeSource(tx, source, at), mark: source.mark, readOn: source.readOn };
    const asked = await hiderOfRequest(tx, request);
    const fact = { id: newId(at), actorId: request.actorId, content, asked, replaces, ...cited };
    await storeFacts(tx, [fact], { importId: null, mandateId, at });
    return { added: fact.id, withdrawn: replaces };
  };
  return runAction<AnswerEffect, AnswerRefusal>(ctx, {
    allowed: those(figurePermissions, 'figure.enter'),
    once: null,
    events: {
      event: 'company_fact.answered',
      subject: `register/company-fact-request/${request.id}`,
      data: { answer: given.answer },
    },
    work: async (tx) => {
      await sql`insert into register.company_fact_answer (request_id, answer, reason, at, mandate_id)
        values (${request.id}::uuid, ${given.answer}, ${given.reason}, ${at}::timestamptz, ${mandateId}::uuid)`.execute(
        tx,
      );
      const effect = given.answer === 'accepted' ? await accept(tx) : { added: null, withdrawn: null };
      await mailAnswer(tx, request, given, at);
      await eraseContacts(tx, at);
      return ok(effect);
    },
    constraints: { company_fact_answered_once: { field: null, code: 'ANSWERED_SINCE' } },
  });
}

/** The message names the fact without its value, which may be confidential. */
async function mailAnswer(tx: Tx, request: FactRequest, given: GivenAnswer, at: Date): Promise<void> {
  const { email, lang, name, proposed } = request;
  if (email === null) return;
  const w = inLang(claimMailWords, lang);
  const what = proposed
    ? `${factTypes[proposed.type][lang]}, ${formatPartialDate(proposed.date, lang)}`
    : requestWords.removal[lang];
  const line = given.answer === 'accepted' ? w.accepted(what) : w.refused(what, given.reason);
  const body = [w.hello, w.answerIntro(name), line, linkIn(lang, given.profileUrl)].join('\n\n');
  const messageId = await addMessage(
    tx,
    { recipient: email, subject: w.answerSubject(name), body, lang, announces: [answerKey(request.id)] },
    at,
  );
  await sql`insert into register.claim_message (message_id, claim_id)
    values (${messageId}::uuid, ${request.claimId}::uuid)`.execute(tx);
}
