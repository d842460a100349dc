import type { Said } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { findLabelRequest } from '../../candidature/candidatures/label-request.queries.ts';
import {
  type Candidature,
  candidatureOf,
  isKnownTo,
  selectCandidatures,
} from '../../candidature/candidatures/queries.ts';
import {
  type ChainAnswer,
  type ChainStep,
  defaultChain,
  mandateFor,
} from '../../model/approval-chain.rules.ts';
import type { CandidatureState } from '../../model/candidature-states.rules.ts';
import type { DecisionTables } from '../../model/decision.tables.ts';
import type { NamedLabel } from '../../model/label-request.rules.ts';
import type { Told } from '../../model/reply-period.rules.ts';
import { type Notice, readAudit } from './audit.queries.ts';
import { type DecisionText, type DraftedAct, outcomesFor } from './decision.rules.ts';
import type { DraftStanding } from './decision-signing.rules.ts';

/** Who did it and when; persons by id. */
export interface SignedBy {
  readonly at: Date;
  readonly personId: string;
  readonly mandateId: string;
}
export interface SavedText extends DecisionText, SignedBy {
  readonly version: number;
}
export interface Signature extends SignedBy {
  readonly version: number;
  readonly rank: number;
  readonly answer: ChainAnswer;
  readonly comment: string;
}
/** An intended unfavourable decision, as the candidate was told; `reply` is null while they did not answer. */
export interface ReplyNotice extends SignedBy {
  readonly id: string;
  readonly version: number;
  readonly days: number;
  readonly lastDay: string;
  readonly reply: { readonly text: string; readonly at: Date } | null;
}
export interface DecisionAct extends SignedBy {
  /** The number printed on it. */
  readonly number: number;
  readonly version: number;
  readonly until: PartialDate | null;
  readonly capacity: Said;
  readonly appealUntil: string;
}
export interface Appeal {
  readonly id: string;
  readonly standing: 'in_time' | 'out_of_time';
  readonly text: string;
  readonly at: Date;
  readonly answer: {
    readonly answer: 'upheld' | 'dismissed';
    readonly reasons: string;
    readonly at: Date;
  } | null;
}

/** One decision from its first draft to the appeals against it. `texts` has one at least; `act` is null until it is taken. */
export interface Decision {
  readonly id: string;
  readonly candidatureId: string;
  /** Its rank among the candidature's decisions, which addresses and forms use. People read the number of its act. */
  readonly number: number;
  readonly state: 'writing' | 'in_approval' | 'taken';
  readonly steps: readonly ChainStep[];
  readonly texts: readonly SavedText[];
  readonly signatures: readonly Signature[];
  readonly notices: readonly ReplyNotice[];
  readonly act: DecisionAct | null;
  readonly appeals: readonly Appeal[];
}

/** The decisions on these candidatures, first to last, drafts included: what to show of them to whom is the caller's business. */
export async function readDecisions(
  ctx: Pick<Ctx, 'db'>,
  candidatureIds: readonly string[],
): Promise<Decision[]> {
  if (candidatureIds.length === 0) return [];
  const db = ctx.db.withTables<DecisionTables>();
  const decisions = await db
    .selectFrom('label.decision')
    .selectAll()
    .where('candidature_id', 'in', candidatureIds)
    .where('state', '<>', 'dropped')
    .$narrowType<{ state: Decision['state'] }>()
    .orderBy('number')
    .execute();
  if (decisions.length === 0) return [];
  const ids = decisions.map((one) => one.id);
  const texts = await db
    .selectFrom('label.decision_text')
    .selectAll()
    .where('decision_id', 'in', ids)
    .orderBy('version')
    .execute();
  const signatures = await db
    .selectFrom('label.decision_signature')
    .selectAll()
    .where('decision_id', 'in', ids)
    .orderBy('version')
    .orderBy('rank')
    .execute();
  const notices = await readNotices(ctx, ids);
  const acts = await db
    .selectFrom('label.decision_act')
    .selectAll()
    .where('decision_id', 'in', ids)
    .execute();
  const appeals = acts.length === 0 ? [] : await readAppeals(ctx, ids);
  const own = <T extends { decision_id: string }>(rows: readonly T[], id: string) =>
    rows.filter((row) => row.decision_id === id).map((row) => ({ ...row, ...signedBy(row as T & Signed) }));
  return decisions.map(({ id, candidature_id, number, state, steps }) => ({
    ...{ id, candidatureId: candidature_id, number, state, steps },
    texts: own(texts, id),
    signatures: own(signatures, id),
    notices: notices.filter((one) => one.decisionId === id),
    act: actOf(
      acts.find((row) => row.decision_id === id),
      number,
    ),
    appeals: appeals.filter((one) => one.decisionId === id),
  }));
}

interface Signed {
  readonly at: Date;
  readonly person_id: string;
  readonly mandate_id: string;
}

function signedBy({ at, person_id, mandate_id }: Signed): SignedBy {
  return { at, personId: person_id, mandateId: mandate_id };
}

function actOf(row: DecisionTables['label.decision_act'] | undefined, rank: number): DecisionAct | null {
  if (!row) return null;
  const { version, until, capacity_fr, capacity_en, appeal_until } = row;
  const capacity = { fr: capacity_fr, en: capacity_en };
  return {
    number: row.number ?? rank,
    version,
    until,
    capacity,
    appealUntil: appeal_until,
    ...signedBy(row),
  };
}

async function readNotices(ctx: Pick<Ctx, 'db'>, ids: readonly string[]) {
  const rows = await ctx.db
    .withTables<DecisionTables>()
    .selectFrom('label.reply_notice as notice')
    .leftJoin('label.reply as reply', 'reply.notice_id', 'notice.id')
    .selectAll('notice')
    .select(['reply.text', 'reply.at as replied_at'])
    .where('notice.decision_id', 'in', ids)
    .orderBy('notice.version')
    .execute();
  return rows.map((row) => ({
    ...{ id: row.id, decisionId: row.decision_id, version: row.version, days: row.days },
    ...{ lastDay: row.last_day, ...signedBy(row) },
    reply: row.text === null || row.replied_at === null ? null : { text: row.text, at: row.replied_at },
  }));
}

async function readAppeals(ctx: Pick<Ctx, 'db'>, ids: readonly string[]) {
  const rows = await ctx.db
    .withTables<DecisionTables>()
    .selectFrom('label.appeal as appeal')
    .leftJoin('label.appeal_answer as answer', 'answer.appeal_id', 'appeal.id')
    .select(['appeal.id', 'appeal.decision_id as decisionId', 'appeal.standing', 'appeal.text', 'appeal.at'])
    .select(['answer.answer', 'answer.reasons', 'answer.at as answered_at'])
    .where('appeal.decision_id', 'in', ids)
    .orderBy('appeal.at')
    .orderBy('appeal.id')
    .execute();
  return rows.map(({ answer, reasons, answered_at, ...appeal }) => ({
    ...appeal,
    answer:
      answer === null || reasons === null || answered_at === null
        ? null
        : { answer, reasons, at: answered_at },
  }));
}

/** The text of a decision as it stands, or as it was taken. */
export function presentText(decision: Pick<Decision, 'texts'>): SavedText {
  return present(decision.texts.at(-1), 'a decision has a text');
}

/** What a draft is judged on, for the buttons and for the acts alike. */
export function standingOf(
  decision: Decision,
  { state, call, renews }: Pick<Candidature, 'state' | 'call' | 'renews'>,
  reports: readonly Told[],
): DraftStanding {
  const text = presentText(decision);
  const told = decision.notices.map((notice) => notice.version);
  const last = decision.notices.at(-1);
  return {
    ...{ steps: decision.steps, state: decision.state, text },
    signed: decision.signatures.filter((one) => one.version === text.version && one.answer === 'approved')
      .length,
    possible: outcomesFor({ state, renews }),
    told: decision.texts.filter((one) => told.includes(one.version)),
    reports,
    callEnd: call.content.parameters.validUntil,
    notice: last ? { lastDay: last.lastDay, repliedAt: last.reply?.at ?? null } : null,
  };
}

/** What this person signed of the present text at earlier steps, under any mandate. */
export function signaturesBy(decision: Decision, personId: string | null): Decision['signatures'] {
  const { version } = presentText(decision);
  return decision.signatures.filter((one) => one.version === version && one.personId === personId);
}

/** A candidature that the authority has something to decide on, or has decided on. */
export interface DecisionFile {
  readonly candidature: Candidature;
  /** First to last; the one that is not taken, if any, is the last. */
  readonly decisions: readonly Decision[];
  /** The draft that is written or approved now. */
  readonly draft: Decision | null;
  /** What the territory was told of the audit that a decision would end; none when there is no audit to end. */
  readonly reports: readonly Notice[];
}

/** Where the authority may decide, suspend, or lift a suspension. */
export const decidedStates: readonly CandidatureState[] = [
  'advised',
  'labelled_trial',
  'in_audit',
  'confirmed',
  'suspended',
];

/** The file at this address, or null: no such candidature, nothing to decide yet, or a fact of the past, which nobody decides here. */
export async function findDecisionFile(ctx: Pick<Ctx, 'db'>, slug: string): Promise<DecisionFile | null> {
  const row = await selectCandidatures(ctx)
    .where('candidature.slug', '=', slug)
    .where(isKnownTo({ organisationId: null, examines: true }))
    .executeTakeFirst();
  if (!row || row.standing === 'historical') return null;
  const candidature = candidatureOf(row);
  const decisions = await readDecisions(ctx, [candidature.id]);
  if (decisions.length === 0 && !decidedStates.includes(candidature.state)) return null;
  const draft = decisions.find((one) => one.state !== 'taken') ?? null;
  return { candidature, decisions, draft, reports: await reportsOf(ctx, candidature) };
}

/** The versions of the report of the audit that is open now. */
export async function reportsOf(
  ctx: Pick<Ctx, 'db'>,
  { id, state }: Pick<Candidature, 'id' | 'state'>,
): Promise<readonly Notice[]> {
  return state === 'in_audit' ? ((await readAudit(ctx, id))?.reports ?? []) : [];
}

/** A chain as it was last written for a call, or for the whole programme when `call` is null. `version` 0: nobody wrote one. */
export interface WrittenChain {
  readonly call: string | null;
  readonly version: number;
  readonly steps: readonly ChainStep[];
}

/** Every chain in force: one for the programme, and one for each call that has its own. */
export async function writtenChains(ctx: Pick<Ctx, 'db'>): Promise<WrittenChain[]> {
  const rows = await ctx.db
    .withTables<DecisionTables>()
    .selectFrom('label.approval_chain')
    .select(['call', 'version', 'steps'])
    .orderBy('version')
    .execute();
  const last = new Map<string | null, WrittenChain>([
    [null, { call: null, version: 0, steps: defaultChain }],
  ]);
  for (const row of rows) last.set(row.call, row);
  return [...last.values()];
}

/** The steps of a draft to come: those of its call, else those of the programme. */
export function chainFor(chains: readonly WrittenChain[], call: string): readonly ChainStep[] {
  const own = chains.find((one) => one.call === call) ?? chains.find((one) => one.call === null);
  return own?.steps ?? defaultChain;
}

/**
 * The steps under which this person writes a draft. A draft keeps the chain it was opened with, unless that chain would wait for
 * its writer's second mandate: nobody approves twice, so rewriting it takes the chain now in force.
 */
export function stepsToWrite(
  kept: readonly ChainStep[] | undefined,
  inForce: readonly ChainStep[],
  writer: Viewer,
): readonly ChainStep[] {
  const first = mandateFor(kept?.[0], writer);
  const last = mandateFor(kept?.at(-1), writer);
  return kept === undefined || (first && last && first !== last && mandateFor(inForce[0], writer))
    ? inForce
    : kept;
}

/** The label that a decision is about unless it chooses another: the one held, or else the one asked for. */
export async function defaultLabel(
  ctx: Pick<Ctx, 'db'>,
  candidature: Candidature,
): Promise<NamedLabel | null> {
  return candidature.grantedLabel ?? (await findLabelRequest(ctx, candidature.id)).chosen;
}

/** The labels that the act of this text names. `application` is the renewal request, if there is one. */
export async function actLabels(
  ctx: Pick<Ctx, 'db'>,
  candidature: Candidature,
  text: DecisionText,
  application: Pick<Candidature, 'id'> = candidature,
): Promise<Pick<DraftedAct, 'label' | 'insteadOf'>> {
  const label = text.label ?? (await defaultLabel(ctx, candidature));
  const grants = label !== null && (text.outcome === 'labelled' || text.outcome === 'renewed');
  const asked = grants ? (await findLabelRequest(ctx, application.id)).chosen : null;
  return { label, insteadOf: asked?.key === label?.key ? null : asked };
}
