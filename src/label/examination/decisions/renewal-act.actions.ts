import { newId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { signature } from '../../core/permissions.ts';
import { answersFor, type ChainStep } from '../../model/approval-chain.rules.ts';
import type { DecisionTables } from '../../model/decision.tables.ts';
import type { NamedLabel } from '../../model/label-request.rules.ts';
import type { DraftedAct } from './decision.rules.ts';
import { chainFor, type Decision, presentText, readDecisions, writtenChains } from './queries.ts';
import { type KeepAct, storeAct } from './signing.actions.ts';

interface Renewal {
  readonly label: Candidature;
  readonly request: Candidature;
  readonly reasons: string;
  readonly granted: NamedLabel | null;
  /** The label's new last day, YYYY-MM-DD. */
  readonly until: string;
}

/** The decision that renews a label and its act, neither stored yet. */
export interface RenewalAct {
  readonly requestId: string;
  readonly decision: Decision;
  readonly drafted: DraftedAct;
}

/** Draws the act before the transaction, since that takes time. The authority signs it alone, in the capacity that its chain gives it. */
export async function drawRenewalAct(
  ctx: Ctx,
  viewer: Viewer,
  renewal: Renewal,
  keep: KeepAct,
): Promise<RenewalAct> {
  const { label, request, reasons, until, granted } = renewal;
  const { at, person_id: personId, mandate_id: mandateId } = signature(viewer, ctx.now());
  const last = present(chainFor(await writtenChains(ctx), request.call.slug).at(-1), 'a chain has a step');
  const step: ChainStep = answersFor(last, viewer.acting)
    ? last
    : { ...last, organisation: null, capacity: null };
  const text = {
    outcome: 'renewed',
    considerations: reasons,
    reasons: [],
    recommendations: [],
    until,
    label: granted,
  } as const;
  const decision: Decision = {
    id: newId(at),
    candidatureId: label.id,
    number: await nextRank(ctx, label.id),
    state: 'in_approval',
    steps: [step],
    texts: [{ ...text, version: 1, at, personId, mandateId }],
    signatures: [],
    notices: [],
    act: null,
    appeals: [],
  };
  const file = { candidature: label, decisions: [], draft: decision, reports: [] };
  return { requestId: request.id, decision, drafted: await keep(file, decision, request) };
}

/** Stores the decision as taken. A draft left from before the renewal was opened, such as a withdrawal, is dropped. */
export async function storeRenewalAct(
  tx: Tx,
  viewer: Viewer,
  { decision, drafted }: RenewalAct,
): Promise<void> {
  const { id, candidatureId, steps } = decision;
  const { version, outcome, considerations, until } = presentText(decision);
  const signed = signature(viewer, drafted.at);
  const db = tx.withTables<DecisionTables>();
  await db
    .updateTable('label.decision')
    .set({ state: 'dropped' })
    .where('candidature_id', '=', candidatureId)
    .where('state', 'in', ['writing', 'in_approval'])
    .execute();
  await db
    .insertInto('label.decision')
    .values({
      id,
      candidature_id: candidatureId,
      number: decision.number,
      steps: JSON.stringify(steps),
      state: 'in_approval',
    })
    .execute();
  await db
    .insertInto('label.decision_text')
    .values({
      decision_id: id,
      version,
      outcome,
      considerations,
      until,
      label: drafted.label && JSON.stringify(drafted.label),
      reasons: '[]',
      recommendations: '[]',
      ...signed,
    })
    .execute();
  await db
    .insertInto('label.decision_signature')
    .values({ decision_id: id, version, rank: 1, answer: 'approved', comment: '', ...signed })
    .execute();
  await storeAct(tx, viewer, decision, drafted);
}

async function nextRank(ctx: Pick<Ctx, 'db'>, labelId: string): Promise<number> {
  return (await readDecisions(ctx, [labelId])).filter((one) => one.act !== null).length + 1;
}
