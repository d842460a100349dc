import { type Repeated, runAction } from '#journal/action.ts';
import { type Pair, pairKey } from '#jury/public.ts';
import { addAssignments } from '#jury/writes.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Objection } from '#kit/http/objection.ts';
import { hidden } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { addressesOf } from '#people/public.ts';
import type { Message } from '#people/writes.ts';
import { addMessage } from '#people/writes.ts';
import { holdSession } from '../../candidature/candidatures/locks.queries.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { signature } from '../../core/permissions.ts';
import type { ExpertsTables } from '../../model/jury.tables.ts';
import { endAssignments, withdrawnEvents } from '../jury/end-assignments.actions.ts';
import { expertAssignedTopic } from '../jury/mail-topic.queries.ts';
import { juryMessage } from '../jury/messages.ts';
import { findSession, toldSession } from '../jury/sessions.queries.ts';
import { type directRefusals, directWords } from './direct.messages.ts';
import { type JuryToAssign, proposalPrint, propose, type Terms } from './propose.rules.ts';
import { readJury } from './queries.ts';

/** `PROPOSAL_CHANGED`: what would be written is not what was read. */
export type ApplyRefusal = 'PROPOSAL_CHANGED' | 'NOT_POSSIBLE' | 'NOTHING_NEW';

export interface ProposalRead {
  readonly session: string;
  readonly terms: Terms;
  /** `proposalPrint` of what the office read. */
  readonly seen: string;
  readonly publicUrl: string;
}

/** Entrusts what was proposed: solves again inside the act, writes only what the office read, and tells the experts (J6, JRY-10). */
export async function applyAssignment(
  ctx: Ctx,
  viewer: Viewer,
  { session: slug, terms, seen, publicUrl }: ProposalRead,
): Promise<Result<number, ApplyRefusal>> {
  const at = ctx.now();
  const held = { id: '' };
  return runAction<number, ApplyRefusal>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: null,
    events: () => ({
      event: 'session.assigned',
      subject: `label/session/${held.id}`,
      // The seed and the print let anybody who may read the session find the same answer again.
      data: { seed: terms.seed, objective: terms.objective, proposal: seen },
    }),
    work: async (tx) => {
      held.id = (await holdSession(tx, slug)).id;
      const reading = { db: readOnly(tx), now: ctx.now };
      const proposal = propose(await readJury(reading, held.id), terms);
      if (!proposal.feasible) return refuse('NOT_POSSIBLE');
      if (proposalPrint(terms, proposal) !== seen) return refuse('PROPOSAL_CHANGED');
      const fresh = proposal.pairs.filter((one) => one.standing !== 'kept');
      if (fresh.length === 0) return refuse('NOTHING_NEW');
      const pairs = fresh.map((one) => ({ ...one, seed: one.standing === 'chosen' ? terms.seed : null }));
      await storeAssignments(tx, viewer, { session: slug, publicUrl, pairs }, at);
      return ok(fresh.length);
    },
    constraints: { assignment_once: 'PROPOSAL_CHANGED' },
  });
}

interface Assigning<Assigned> {
  readonly session: string;
  readonly pairs: readonly Assigned[];
  readonly publicUrl: string;
}

async function storeAssignments(
  tx: Tx,
  viewer: Viewer,
  {
    session: slug,
    pairs,
    publicUrl,
  }: Assigning<Pair & { readonly why: Said; readonly seed: Terms['seed'] | null }>,
  at: Date,
): Promise<void> {
  const session = present(await findSession({ db: readOnly(tx) }, slug), 'a held session exists');
  const rows = pairs.map(({ dossier, expert, why, seed }) => ({
    dossier,
    expert,
    seed,
    session_id: session.id,
    why_fr: why.fr,
    why_en: why.en,
    ...signature(viewer, at),
  }));
  await addAssignments(tx, 'label', rows, at);
  await tell(tx, at, [...new Set(pairs.map((one) => one.expert))], {
    ...juryMessage('entrust', toldSession(session), publicUrl),
    about: mailAbout(expertAssignedTopic, session.id),
  });
}

type DirectFault = Objection<keyof typeof directRefusals>;

function directFault(jury: JuryToAssign, pair: Pair): DirectFault | null {
  const dossier = jury.dossiers.find((one) => one.id === pair.dossier);
  const expert = jury.experts.find((one) => one.id === pair.expert);
  if (!dossier || !expert) return { field: 'experts', code: 'NOT_AVAILABLE' };
  const about = { field: 'experts', text: `${expert.name}, ${dossier.title.fr}` };
  if (jury.conflicts.has(pairKey(pair))) return { ...about, code: 'IN_CONFLICT' };
  return jury.barred.has(pairKey(pair)) ? { ...about, code: 'BARRED' } : null;
}

/** Assigns these pairs and no other, all or none. */
export function assignDirectly(
  ctx: Ctx,
  viewer: Viewer,
  given: Assigning<Pair> & { readonly once: string },
): Promise<Result<string, DirectFault | Repeated>> {
  return runAction<string, DirectFault>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: given.once,
    events: (id) => ({ event: 'session.assigned', subject: `label/session/${id}` }),
    work: async (tx) => {
      const { id } = await holdSession(tx, given.session);
      const jury = await readJury({ db: readOnly(tx), now: ctx.now }, id);
      const [fault] = given.pairs.flatMap((pair) => directFault(jury, pair) ?? []);
      if (fault) return refuse(fault);
      const kept = new Set(jury.kept.map(pairKey));
      const fresh = given.pairs.filter((pair) => !kept.has(pairKey(pair)));
      if (fresh.length === 0) return refuse<DirectFault>({ field: 'experts', code: 'ALL_ASSIGNED' });
      const pairs = fresh.map((pair) => ({ ...pair, why: directWords.why, seed: null }));
      await storeAssignments(tx, viewer, { ...given, pairs }, ctx.now());
      return ok(id);
    },
    constraints: { assignment_once: { field: 'experts', code: 'ALL_ASSIGNED' } },
  });
}

async function tell(
  tx: Tx,
  at: Date,
  experts: readonly string[],
  message: Omit<Message, 'recipient'>,
): Promise<void> {
  const addresses = await addressesOf({ db: readOnly(tx) }, experts);
  for (const recipient of addresses.values())
    if (recipient !== null) await addMessage(tx, { recipient, ...message }, at);
}

/** Withdraws one assignment, or all those of a session, with a reason. Answers how many. */
export async function withdrawAssignments(
  ctx: Ctx,
  input: { readonly session: string; readonly id: string | null; readonly reason: string },
): Promise<Result<readonly string[], never>> {
  return runAction<readonly string[], never>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: null,
    events: withdrawnEvents,
    work: async (tx) => {
      const session = await holdSession(tx, input.session);
      const which = { sessionId: session.id, ...(input.id !== null && { id: input.id }) };
      return ok(await endAssignments(tx, ctx.now(), which, input.reason));
    },
  });
}

export type ChoosePairRefusal = 'PAIR_IN_CONFLICT' | 'PAIR_CHOSEN' | 'PAIR_ENTRUSTED';

/** The office takes or bars a pair by hand, with its reason: the solver works around it. A conflict is stronger than any choice. */
export async function choosePair(
  ctx: Ctx,
  viewer: Viewer,
  input: Pair & { readonly session: string; readonly choice: 'taken' | 'barred'; readonly reason: string },
): Promise<Result<null, ChoosePairRefusal>> {
  const at = ctx.now();
  const id = newId(at);
  return runAction<null, ChoosePairRefusal>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: null,
    events: { event: 'pair.chosen', subject: `label/pair/${id}` },
    work: async (tx) => {
      const session = await holdSession(tx, input.session);
      const jury = await readJury({ db: readOnly(tx), now: ctx.now }, session.id);
      const isHere =
        jury.dossiers.some((one) => one.id === input.dossier) &&
        jury.experts.some((one) => one.id === input.expert);
      if (!isHere) throw new Stop('NOT_FOUND');
      if (jury.conflicts.has(pairKey(input))) return refuse('PAIR_IN_CONFLICT');
      if (jury.kept.some((one) => pairKey(one) === pairKey(input))) return refuse('PAIR_ENTRUSTED');
      await tx
        .withTables<ExpertsTables>()
        .insertInto('label.pair_choice')
        .values({
          ...{ id, session_id: session.id, candidature_id: input.dossier, expert_id: input.expert },
          ...{ choice: input.choice, reason: input.reason, ended_at: null },
          ...signature(viewer, at),
        })
        .execute();
      return ok(null);
    },
    constraints: { pair_choice_once: 'PAIR_CHOSEN' },
  });
}

/** Leaves a pair to the solver again. Done already is what was asked for. */
export async function endPairChoice(
  ctx: Ctx,
  input: { readonly session: string; readonly id: string },
): Promise<Result<null, never>> {
  const event = { event: 'pair.left', subject: `label/pair/${input.id}` };
  return runAction<null, never>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: null,
    events: event,
    work: async (tx) => {
      const session = await holdSession(tx, input.session);
      await tx
        .withTables<ExpertsTables>()
        .updateTable('label.pair_choice')
        .set({ ended_at: ctx.now() })
        .where('id', '=', input.id)
        .where('session_id', '=', session.id)
        .where('ended_at', 'is', null)
        .execute();
      return ok(null);
    },
  });
}
