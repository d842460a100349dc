import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { recordForm, type Saved } from '../core/actions.ts';
import type { Owner } from '../core/cohort.rules.ts';
import type { Refusal } from '../core/messages.ts';
import { metricKeys, metrics } from '../metrics/catalogue.rules.ts';
import type { SharedSiren } from './shared-sirens.rules.ts';

const answers = { yes: true, no: false, unknown: null } as const;

/** Records the owner's answers on the assessed criteria. A field left blank keeps the earlier answer. */
export function assessCompany(ctx: Ctx, owner: Owner, actorId: string, sent: Sent): Saved<null> {
  const read = new FormReader<Refusal>(sent.form);
  const given = metricKeys
    .filter((key) => metrics[key].assessed && read.has(key))
    .map((key) => ({ key, answer: answers[read.choice(key, ['yes', 'no', 'unknown'])] }));
  if (given.length === 0) read.object(null, 'NO_ANSWER');
  const basis = read.text('basis', 500);
  // The journal is public: it names neither the company nor the answers.
  const event = { event: 'company.assessed', subject: `champions/assessments/${owner.id}` };
  return recordForm(ctx, 'champions.select', { sent, read, value: null }, event, async (tx) => {
    for (const { key, answer } of given)
      await sql`insert into champions.assessment (owner_id, actor_id, criterion, answer, basis, assessed_at)
        values (${owner.id}, ${actorId}, ${key}, ${answer}, ${basis}, ${ctx.now()})`.execute(tx);
  });
}

/** Records whose company counts for a shared SIREN: one territory's, or `all`. */
export function chooseSirenHolder(
  ctx: Ctx,
  owner: Owner,
  { siren, among }: SharedSiren,
  sent: Sent,
): Saved<null> {
  const read = new FormReader<Refusal>(sent.form);
  const choice = read.choice('territory', ['all', ...among]);
  if (sent.form.text('among') !== among.join()) read.object(null, 'HOLDERS_CHANGED');
  const counted = choice === 'all' ? among : [choice];
  const event = { event: 'shared_siren.chosen', subject: `champions/siren-choices/${owner.id}` };
  return recordForm(ctx, 'champions.programme', { sent, read, value: null }, event, (tx) =>
    sql`insert into champions.siren_choice (owner_id, siren, among, counted, chosen_at)
      values (${owner.id}, ${siren}, ${among}::uuid[], ${counted}::uuid[], ${ctx.now()})`.execute(tx),
  );
}

/** Picks these companies, sets them aside, or leaves them to the rules again. Answers their number. */
export function decideByHand(
  ctx: Ctx,
  ruleSetId: string,
  actorIds: readonly string[],
  sent: Sent,
): Saved<number> {
  const read = new FormReader<Refusal>(sent.form);
  const choice = read.choice('decision', ['in', 'out', 'rules']);
  const [verdict, reason] = choice === 'rules' ? [null, ''] : [choice, read.text('reason', 500)];
  // The journal is public: it names neither the companies nor the decision.
  const event = { event: 'companies.decided_by_hand', subject: `champions/hand-decisions/${ruleSetId}` };
  return recordForm(ctx, 'champions.select', { sent, read, value: actorIds.length }, event, (tx) =>
    sql`insert into champions.hand_decision (rule_set_id, actor_id, verdict, reason, decided_at)
      select ${ruleSetId}::uuid, unnest(${actorIds}::uuid[]), ${verdict}::text, ${reason}::text, ${ctx.now()}::timestamptz`.execute(
      tx,
    ),
  );
}
