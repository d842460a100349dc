import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { type Saved, saveChange } from '../core/actions.ts';
import type { Owner } from '../core/cohort.rules.ts';
import type { FactName } from '../metrics/catalogue.rules.ts';
import type { SharedSiren } from './shared-sirens.rules.ts';

const storedAnswers = { yes: true, no: false, unknown: null } as const;

export interface Assessment {
  readonly answers: readonly { readonly criterion: FactName; readonly answer: keyof typeof storedAnswers }[];
  readonly basis: string;
}

/** Records the owner's answers on some of the assessed criteria. The others keep their earlier answer. */
export function assessCompany(
  ctx: Ctx,
  owner: Owner,
  actorId: string,
  { values: { answers, basis }, key }: Submitted<Assessment>,
): Saved<null> {
  // The journal is public: it names neither the company nor the answers.
  const event = { event: 'company.assessed', subject: `champions/assessments/${owner.id}` };
  return saveChange(ctx, 'champions.select', { key, event, value: null }, async (tx) => {
    for (const { criterion, answer } of answers)
      await sql`insert into champions.assessment (owner_id, actor_id, criterion, answer, basis, assessed_at)
        values (${owner.id}, ${actorId}, ${criterion}, ${storedAnswers[answer]}, ${basis}, ${ctx.now()})`.execute(
        tx,
      );
  });
}

/** Records whose company counts for a shared SIREN: one territory's, or `all`. */
export function chooseSirenHolder(
  ctx: Ctx,
  owner: Owner,
  { siren, among }: SharedSiren,
  { values: { territory }, key }: Submitted<{ readonly territory: string }>,
): Saved<null> {
  const counted = territory === 'all' ? among : [territory];
  const event = { event: 'shared_siren.chosen', subject: `champions/siren-choices/${owner.id}` };
  return saveChange(ctx, 'champions.programme', { key, event, value: null }, (tx) =>
    sql`insert into champions.siren_choice (owner_id, siren, among, counted, chosen_at)
      values (${owner.id}, ${siren}, ${among}::uuid[], ${counted}::uuid[], ${ctx.now()})`.execute(tx),
  );
}

export interface HandChoice {
  readonly decision: 'in' | 'out' | 'rules';
  readonly reason: string | null;
}

/** Picks these companies, sets them aside, or leaves them to the rules again. Answers their number. */
export function decideByHand(
  ctx: Ctx,
  ruleSetId: string,
  actorIds: readonly string[],
  { values, key }: Submitted<HandChoice>,
): Saved<number> {
  // The journal is public: it names neither the companies nor the decision.
  const event = { event: 'companies.decided_by_hand', subject: `champions/hand-decisions/${ruleSetId}` };
  return saveChange(ctx, 'champions.select', { key, event, value: actorIds.length }, (tx) =>
    storeHandDecisions(tx, ruleSetId, actorIds, values, ctx.now()),
  );
}

export async function storeHandDecisions(
  tx: Tx,
  ruleSetId: string,
  actorIds: readonly string[],
  { decision, reason }: HandChoice,
  at: Date,
): Promise<void> {
  const verdict = decision === 'rules' ? null : decision;
  await sql`insert into champions.hand_decision (rule_set_id, actor_id, verdict, reason, decided_at)
    select ${ruleSetId}::uuid, unnest(${actorIds}::uuid[]), ${verdict}::text, ${reason ?? ''}::text, ${at}::timestamptz`.execute(
    tx,
  );
}
