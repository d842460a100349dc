import { sql } from 'kysely';
import { runAction, runForEach } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import type { JuryCall, Round, ShortlistMail } from '#jury/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { updateRow } from '#kit/fields/sql.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { type Objection, worded } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { unitFacts } from '#sirene/public.ts';
import { callEvent, changeCall, type Done } from '../calls/actions.ts';
import { addressesOfApplicants } from '../calls/addresses.queries.ts';
import { type Application, inState, isUndecided, sirenOf } from '../calls/application.rules.ts';
import { hasPublicWinners, manages, type PlaceCall } from '../calls/call.rules.ts';
import { aboutDecision, mailApplicants } from '../calls/mail.actions.ts';
import { concernedApplications, filedApplications, findCall, lockCall } from '../calls/queries.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import { decisionSubject, shortlistSubject, winnerMails } from './messages.ts';
import { unlinkedAmong } from './queries.ts';
import { updateSeats, updateSeatsAndTell } from './seats.actions.ts';

type Decided = Pick<Application, 'id' | 'name' | 'reason'> & {
  readonly state: 'chosen' | 'refused' | 'waiting';
};

/** What an applicant is told. */
export type DecisionText = (decided: Decided, lang: Lang) => string;

/** Records a round of the jury's decision page, in that page's transaction, and tells each applicant. */
export async function decideApplications(
  hand: ActionContext,
  loaded: PlaceCall,
  round: Round,
  addActor: AddActor,
  text: DecisionText,
): Done {
  const { ctx } = hand;
  if (!manages(hand.viewer, loaded)) throw new Stop('NOT_FOUND');
  const outcomes = new Map<string, { state: 'chosen' | 'refused' | 'waiting'; reason: string }>([
    ...round.chosen.map(({ id }) => [id, { state: 'chosen', reason: '' }] as const),
    ...round.refused.map(({ id, reasons }) => [id, { state: 'refused', reason: reasons }] as const),
    ...round.waitlisted.map((id) => [id, { state: 'waiting', reason: '' }] as const),
  ]);
  const added = await addReplacements(hand, loaded, round, addActor);
  if (!added.ok) return added;
  return runAction<readonly JournalEvent[], Objection>(ctx, {
    allowed: those(outreachPermissions, 'call.manage'),
    once: null,
    events: (events) => events,
    work: async (tx) => {
      const call = found(await lockCall(tx, loaded.id));
      if (call.state !== 'published') return refuse({ field: null, code: 'CALL_CANCELLED' });
      const all = await filedApplications({ db: readOnly(tx) }, call);
      const decided = all.filter(isUndecided).flatMap((one) => {
        const outcome = outcomes.get(one.id);
        return outcome ? { ...one, ...outcome } : [];
      });
      if (decided.length < outcomes.size) return refuse({ field: null, code: 'CHANGED_MEANWHILE' });
      const left = call.places - inState(all, 'chosen').length;
      if (round.chosen.length > left)
        return refuse({ field: null, code: 'TOO_MANY_CHOSEN', text: String(left) });
      const final = decided.flatMap(({ id, state, reason }) =>
        state === 'waiting' ? [] : { id, state, reason },
      );
      await sql`update outreach.application as a set state = given.state, reason = given.reason, changed_at = ${ctx.now()}
        from jsonb_to_recordset(${JSON.stringify(final)}::jsonb) as given (id uuid, state text, reason text)
        where a.id = given.id`.execute(tx);
      for (const [id, actorId] of added.value)
        await updateRow(tx, 'outreach.application', id, { actor_id: actorId });
      await mailApplicants(tx, hand, call, decided, text, decisionSubject, aboutDecision);
      return ok([callEvent(call, 'decided'), ...(await updateSeats(ctx, tx, call))]);
    },
  });
}

export async function mailShortlisted(
  tx: Tx,
  context: ActionContext,
  { slug }: JuryCall,
  { applicationIds, says, text, keyOf }: ShortlistMail,
): Promise<void> {
  const reader = { db: readOnly(tx) };
  const call = found(await findCall(reader, slug));
  const ids = new Set(applicationIds);
  const shortlisted = (await filedApplications(reader, call)).filter((one) => ids.has(one.id));
  await mailApplicants(
    tx,
    context,
    call,
    shortlisted,
    (_, lang) => worded(says, { text }, lang),
    shortlistSubject,
    ({ id }) => ({ announces: [keyOf(id)] }),
  );
}

/** A mission or a cohort would show these winners as outside the directory. */
function linksToConfirm(call: PlaceCall, doubtful: readonly Application[]): Objection | null {
  if (call.prize === 'list' || doubtful.length === 0) return null;
  return { field: null, code: 'LINKS_TO_CONFIRM', text: doubtful.map((one) => one.name).join(', ') };
}

/** Those chosen after the publication are treated as the first winners were. */
async function addReplacements(
  hand: ActionContext,
  call: PlaceCall,
  round: Round,
  addActor: AddActor,
): Done<Added> {
  if (!hasPublicWinners(call)) return ok(new Map());
  const ids = new Set(round.chosen.map((one) => one.id));
  const chosen = (await filedApplications(hand.ctx, call)).filter((one) => ids.has(one.id));
  const { doubtful, absent } = await unlinkedAmong(hand.ctx, call, chosen);
  const obstacle = linksToConfirm(call, doubtful);
  if (obstacle) return refuse(obstacle);
  if (!call.addedKind || call.owner.kind !== 'territory') return ok(new Map());
  // The jury's pages are not under the territory's prefix.
  const ctx = { ...hand.ctx, territory: call.owner };
  return addApplicants({ ...hand, ctx }, { addActor, applications: absent }, call.addedKind, null);
}

/** The register's own action, which `app/` passes in. */
export type AddActor = (
  ctx: Ctx,
  viewer: Viewer,
  actor: {
    readonly name: string;
    readonly kind: string;
    readonly siren: string | null;
    readonly town: string | null;
    readonly emails: readonly string[];
  },
) => Done<{ readonly id: string }>;

export interface Additions {
  readonly addActor: AddActor;
  readonly applications: readonly Application[];
}

/** Actors' ids, by application. */
type Added = ReadonlyMap<string, string>;

/** Each gets its establishment's town, and the applicant as its contact. A refusal is shown at `field`. */
async function addApplicants(
  { ctx, viewer }: ActionContext,
  { addActor, applications }: Additions,
  kind: string,
  field: string | null,
): Done<Added> {
  const [added, bySiren] = [new Map<string, string>(), new Map<string, string>()];
  const addressesOf = await addressesOfApplicants(ctx, applications);
  for (const one of applications) {
    const [siren, same] = [sirenOf(one), bySiren.get(sirenOf(one) ?? one.id)];
    const town = (one.siret && (await unitFacts(ctx, one.siret, 'fr'))?.town) || null;
    const actor = same
      ? ok({ id: same })
      : await addActor(ctx, viewer, { name: one.name, kind, siren, town, emails: addressesOf(one) });
    if (!actor.ok) return refuse({ field, code: 'NOT_ADDED', text: one.name });
    added.set(one.id, actor.value.id);
    bySiren.set(siren ?? one.id, actor.value.id);
  }
  return ok(added);
}

/**
 * Adds these applicants to the territory's register, as this `kind`, then runs `next` with the id of each, by application.
 * Without a kind, nobody is added. If anything is refused, nothing changes.
 */
export async function withAddedActors(
  hand: ActionContext,
  additions: Additions,
  kind: string | null,
  next: (hand: ActionContext, added: Added) => Done,
): Done {
  if (kind === null || additions.applications.length === 0) return next(hand, new Map());
  const done = await runForEach(hand.ctx, [kind], async (ctx): Done => {
    const added = await addApplicants({ ...hand, ctx }, additions, kind, 'kind');
    return added.ok ? next({ ...hand, ctx }, added.value) : added;
  });
  return done.ok ? done : refuse(...done.refusals.map((one) => one.refusal));
}

/** Makes the winners public, and seats them. Nobody may learn of their refusal from that list, so all must have had an answer. */
export function publishWinners(
  outer: ActionContext,
  loaded: PlaceCall,
  additions: Additions & { readonly doubtful: readonly Application[] },
  {
    values: { kind, tell = false },
    key,
  }: Submitted<{ readonly kind: string | null; readonly tell?: boolean }>,
): Done {
  return withAddedActors(outer, additions, kind, (hand, added) =>
    changeCall(hand, loaded, key, async (tx, call) => {
      if (call.state !== 'published') return refuse({ field: null, code: 'CALL_CANCELLED' });
      if (call.resultsAt) return refuse({ field: null, code: 'ALREADY_DONE' });
      const all = await filedApplications({ db: readOnly(tx) }, call);
      const undecided = inState(all, 'filed').length;
      if (undecided > 0) return refuse({ field: null, code: 'SOME_UNDECIDED', text: String(undecided) });
      if (inState(all, 'chosen').length === 0) return refuse({ field: null, code: 'NOBODY_CHOSEN' });
      const obstacle = linksToConfirm(call, additions.doubtful);
      if (obstacle) return refuse(obstacle);
      for (const [id, actorId] of added)
        await updateRow(tx, 'outreach.application', id, { actor_id: actorId });
      const resultsAt = hand.ctx.now();
      await updateRow(tx, 'outreach.call', call.id, { results_at: resultsAt, added_kind: kind });
      return ok([
        callEvent(call, 'winners_published'),
        ...(await updateSeatsAndTell(hand, tx, { ...call, resultsAt }, tell, 'everybody')),
      ]);
    }),
  );
}

export function unpublishWinners(hand: ActionContext, loaded: PlaceCall, key: string, tells = false): Done {
  return changeCall(hand, loaded, key, async (tx, call) => {
    if (!call.resultsAt) return refuse({ field: null, code: 'ALREADY_DONE' });
    await updateRow(tx, 'outreach.call', call.id, { results_at: null });
    const seats = await updateSeatsAndTell(hand, tx, { ...call, resultsAt: null }, tells, 'everybody');
    return ok([callEvent(call, 'winners_unpublished'), ...seats]);
  });
}

/** Cancels a published call for this reason, or restores it if the reason is null. Its applications and decisions are kept. */
export function setCancelled(
  hand: ActionContext,
  loaded: PlaceCall,
  {
    values: { reason, tell = false },
    key,
  }: Submitted<{ readonly reason: string | null; readonly tell?: boolean }>,
): Done {
  const isCancelled = reason !== null;
  return changeCall(hand, loaded, key, async (tx, call) => {
    if (call.state !== (isCancelled ? 'published' : 'cancelled'))
      return refuse({ field: null, code: 'CHANGED_MEANWHILE' });
    const state = isCancelled ? 'cancelled' : 'published';
    await updateRow(tx, 'outreach.call', call.id, { state, cancel_reason: reason });
    const mail = isCancelled ? winnerMails.cancelled : winnerMails.restored;
    const concerned = await concernedApplications({ db: readOnly(tx) }, call);
    await mailApplicants(tx, hand, call, concerned, (_, lang) => worded(mail, { text: reason ?? '' }, lang));
    const seats = await updateSeatsAndTell(hand, tx, { ...call, state }, tell);
    return ok([callEvent(call, isCancelled ? 'cancelled' : 'restored'), ...seats]);
  });
}
