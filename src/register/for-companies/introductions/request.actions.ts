// What a visitor does. The journal is public: its entries name neither the organisation nor a person.

import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { everybody } from '#kit/http/route-line.ts';
import { introductionRetention, mailboxOf } from '#people/public.ts';
import { countMailboxRequest } from '#people/writes.ts';
import { owned, type Reader, territoryOf } from '#register/actors/core/territory.queries.ts';
import { readCompanySettings } from '#register/community/companies/settings.queries.ts';
import { type DailyLimit, dailyLimit } from '../submissions/daily-limit.queries.ts';
import {
  alertMissionTeam,
  alertTeam,
  requestMails,
  retractRequests,
  sendMails,
  toVisitor,
} from './mail.actions.ts';
import { confirmationMail } from './mail.messages.ts';
import {
  addresseesOf,
  confirmationDeadline,
  lockIntroductions,
  type Recipient,
  readRequest,
  recipientsOf,
} from './queries.ts';
import {
  type HoldReason,
  type IntroductionRequest,
  isPending,
  isReachable,
  limits,
  type MailSite,
  type WithSender,
} from './rules.ts';
import { readShows } from './shows.queries.ts';

interface NewRows {
  readonly requestId: string | null;
  readonly actorIds: readonly string[];
  readonly state: 'unconfirmed' | 'waiting';
}

export async function insertRequest(
  tx: Tx,
  ctx: Ctx,
  { name, email, organisation, message, lang, mission = null }: IntroductionRequest,
  { requestId, actorIds, state }: NewRows,
): Promise<void> {
  const at = ctx.now();
  await sql`
    insert into register.introduction (id, request_id, territory_id, actor_id, name, email, organisation, message, lang, at, state, mission)
    select id, ${requestId}::uuid, ${territoryOf(ctx)}, actor_id, ${name}, ${email}, ${organisation}, ${message}, ${lang},
      ${at}::timestamptz, ${state}, ${mission}::text
    from unnest(${actorIds.map(() => newId(at))}::uuid[], ${actorIds}::uuid[]) as given (id, actor_id)`.execute(
    tx,
  );
}

/** A request that waits for the team and sends no mail, as on a site without mail. */
export function requestFromTeam(
  ctx: Ctx,
  request: IntroductionRequest,
  actorIds: readonly string[],
  once: string,
): Promise<Result<null, DailyLimit | Repeated>> {
  const id = newId(ctx.now());
  return runAction<null, DailyLimit>(ctx, {
    allowed: everybody(),
    once,
    events: { event: 'introduction.requested', subject: `register/introduction/${id}` },
    work: async (tx) => {
      const limit = await dailyLimit(tx, ctx, 'register.introduction', request.email);
      if (limit) return refuse(limit);
      await insertRequest(tx, ctx, request, { requestId: id, actorIds, state: 'waiting' });
      return ok(null);
    },
  });
}

/** When the territory takes another request; null if it does now. */
async function territoryRetryAt(tx: Tx, ctx: Ctx): Promise<Date | null> {
  const { rows } = await sql<{ retryAt: Date }>`
    select min(at) + interval '24 hours' as "retryAt" from register.introduction
    where ${owned(ctx)} and state = 'unconfirmed' and at > ${ctx.now()}::timestamptz - interval '24 hours'
    group by request_id order by 1 desc offset ${limits.unconfirmedRequests - 1} limit 1`.execute(tx);
  return rows[0]?.retryAt ?? null;
}

/** Stores the request and mails its link to the visitor. Neither the team nor a company sees it yet. */
export function requestIntroductions(
  ctx: Ctx,
  site: MailSite,
  request: IntroductionRequest,
  { actorIds, once }: { readonly actorIds: readonly string[]; readonly once: string },
): Promise<Result<null, DailyLimit | Repeated>> {
  if (site.mail === 'none') return requestFromTeam(ctx, request, actorIds, once);
  const at = ctx.now();
  const requestId = newId(at);
  return runAction<null, DailyLimit>(ctx, {
    allowed: everybody(),
    once,
    events: { event: 'introduction.requested', subject: `register/introduction/${requestId}` },
    work: async (tx) => {
      const reader = await lockIntroductions(tx, ctx);
      const perSender = { form: 'introduction', max: limits.requestsPerSender };
      const retryAt =
        (await territoryRetryAt(tx, ctx)) ?? (await countMailboxRequest(tx, request.email, at, perSender));
      if (retryAt) return refuse({ code: 'TOO_MANY_TODAY', retryAt });
      await insertRequest(tx, ctx, request, { requestId, actorIds, state: 'unconfirmed' });
      const rows = await readRequest(reader, requestId);
      const first = present(rows[0], 'a request names a company');
      const write = confirmationMail(actorIds.length, introductionRetention.unconfirmedDays);
      await sendMails(tx, ctx, site, [
        { ...toVisitor(first, write, rows), usefulUntil: confirmationDeadline(at) },
      ]);
      return ok(null);
    },
  });
}

type RequestRefusal = 'ALREADY_DONE' | 'NO_LONGER_OPEN';
type Changed = Promise<Result<null, RequestRefusal>>;

/** Runs `work` on the request as it stands under the lock. The caller has checked the visitor's link. */
function changeRequest(
  ctx: Ctx,
  requestId: string,
  event: string,
  work: (tx: Tx, rows: readonly WithSender[], reader: Reader) => Changed,
): Changed {
  return runAction<null, RequestRefusal>(ctx, {
    allowed: everybody(),
    once: null,
    events: { event, subject: `register/introduction/${requestId}` },
    work: async (tx) => {
      const reader = await lockIntroductions(tx, ctx);
      return work(tx, await readRequest(reader, requestId), reader);
    },
  });
}

export function correctRequest(
  ctx: Ctx,
  requestId: string,
  { name, organisation, message }: Pick<IntroductionRequest, 'name' | 'organisation' | 'message'>,
): Changed {
  return changeRequest(ctx, requestId, 'introduction.corrected', async (tx, rows) => {
    if (rows[0]?.state !== 'unconfirmed') return refuse('NO_LONGER_OPEN');
    await sql`update register.introduction set name = ${name}, organisation = ${organisation}, message = ${message}
      where request_id = ${requestId}`.execute(tx);
    return ok(null);
  });
}

interface EarlierRequest {
  readonly actorId: string;
  readonly email: string | null;
  readonly isSentToday: boolean;
}

/** The recent requests that reached these companies, or wait to. A withdrawn one counts, since its mail may have left. */
async function earlierRequests(
  tx: Tx,
  ctx: Ctx,
  rows: readonly WithSender[],
): Promise<Map<string, EarlierRequest[]>> {
  const now = sql`${ctx.now()}::timestamptz`;
  const earlier = await sql<EarlierRequest>`
    select register.survivor(actor_id) as "actorId", email,
      coalesce(state <> 'declined' and decided_at > ${now} - interval '24 hours', false) as "isSentToday"
    from register.introduction
    where ${owned(ctx)} and confirmed_at > ${now} - make_interval(days => ${limits.repeatDays})
      and register.survivor(actor_id) = any(${rows.map((row) => row.actorId)}::uuid[])`.execute(tx);
  return Map.groupBy(earlier.rows, (one) => one.actorId);
}

function holdReason(
  row: WithSender,
  addressees: readonly Recipient[],
  earlier: readonly EarlierRequest[],
): HoldReason | null {
  const mailbox = mailboxOf(row.sender.email);
  if (earlier.some(({ email }) => email !== null && mailboxOf(email) === mailbox)) return 'repeated';
  if (addressees.length === 0) return 'no_contact';
  return earlier.filter((one) => one.isSentToday).length >= limits.sentPerCompany ? 'company_limit' : null;
}

/** Sends each part of the request to its company, or to the team. A company that can no longer be asked is declined. */
export function confirmRequest(ctx: Ctx, site: MailSite, requestId: string): Changed {
  const at = ctx.now();
  return changeRequest(ctx, requestId, 'introduction.confirmed', async (tx, stored, reader) => {
    if (stored[0]?.state !== 'unconfirmed') return refuse('ALREADY_DONE');
    const rows = stored.map((row) => ({ ...row, isConfirmed: true }));
    const { approvesIntroductions } = await readCompanySettings(reader);
    const [recipients, earlier] = [await recipientsOf(reader, rows), await earlierRequests(tx, ctx, rows)];
    const show = (await readShows({ ...ctx, db: readOnly(tx) }, rows))(stored[0]);
    const routed = rows.map((row) => {
      const addressees = addresseesOf(row, recipients);
      if (row.refusesAll || !isReachable(row)) return { row, addressees, state: 'declined', held: null };
      const reason = holdReason(row, addressees, earlier.get(row.actorId) ?? []);
      const isDirect = show?.directIn === row.territory.id && show.stands.has(row.slug);
      const held = reason ?? (approvesIntroductions && !isDirect ? 'approval' : null);
      return { row, addressees, state: held ? 'waiting' : 'forwarded', held };
    });
    const given = routed.map(({ row, state, held }) => ({ id: row.id, state, held }));
    await sql`update register.introduction as i set confirmed_at = ${at}, state = given.state, held = given.held,
        decided_at = case when given.state <> 'waiting' then ${at}::timestamptz end
      from jsonb_to_recordset(${JSON.stringify(given)}::jsonb) as given (id uuid, state text, held text)
      where i.id = given.id`.execute(tx);
    const mails = routed
      .filter((one) => one.state === 'forwarded')
      .flatMap(({ row, addressees }) => requestMails(row, addressees));
    await sendMails(tx, ctx, site, mails);
    const waiting = routed.filter((one) => one.state === 'waiting').map((one) => one.row);
    if (show?.alertsTeam) {
      await alertTeam(tx, ctx, site, { show, rows: waiting });
      await alertMissionTeam(tx, ctx, site, { show, rows: waiting });
    }
    return ok(null);
  });
}

/** Withdraws the request from one company, or with null from all that have not answered. */
export function withdrawRequest(ctx: Ctx, requestId: string, id: string | null): Changed {
  return changeRequest(ctx, requestId, 'introduction.withdrawn', async (tx, rows) => {
    const named = rows.filter((row) => id === null || row.id === id);
    const ids = named.filter(isPending).map((row) => row.id);
    if (ids.length === 0)
      return refuse(named.some((row) => row.state === 'withdrawn') ? 'ALREADY_DONE' : 'NO_LONGER_OPEN');
    await sql`update register.introduction set state = 'withdrawn' where id = any(${ids}::uuid[])`.execute(
      tx,
    );
    await retractRequests(tx, ids, ctx.now());
    return ok(null);
  });
}

/** A form that is sent twice leads to the same page both times. */
export function sentOnce(done: Result<null, DailyLimit | Repeated>): Result<null, DailyLimit | Repeated> {
  return done.ok || done.refusals.some((one) => one.code === 'TOO_MANY_TODAY') ? done : ok(null);
}
