import { sql } from 'kysely';
import { addFigure, addSource, enterOwnIndicator, withdrawFigureIfInForce } from '#evidence/writes.ts';
import { newId, newSecret } from '#kit/base/ids.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { recordForm, type Saved } from '../core/actions.ts';
import { type Cohort, cohortPath } from '../core/cohort.rules.ts';
import type { Refusal } from '../core/messages.ts';
import type { RuleSet } from '../rule-sets/rule-set.rules.ts';
import { admissionsOf, handDecisionsOf, type Run, withVerdict } from '../selection/run.rules.ts';
import { championsIndicator, figureTexts } from './messages.ts';
import { cohortHash, resultKey, snapshotText } from './snapshot.rules.ts';

/** Freezes a run and records its count as a figure. `today` is overridden by the example only. */
export function publishCohort(
  ctx: Ctx,
  { ruleSet, run, today = civilDay(ctx.now()) }: { ruleSet: RuleSet; run: Run; today?: string },
  sent: Sent,
): Saved<Cohort> {
  const read = new FormReader<Refusal>(sent.form);
  const { content: rules, version: ruleVersion, owner } = ruleSet;
  const [title, at] = [read.said('title', 120), ctx.now()];
  const frozen = {
    salt: newSecret(),
    ruleVersion,
    rules,
    snapshot: snapshotText(run),
    admissions: admissionsOf(run),
  };
  if (frozen.admissions.length === 0) read.object(null, 'NOBODY_SELECTED');
  else if (sent.form.text('result') !== resultKey(ruleVersion, run)) read.object(null, 'RESULT_CHANGED');
  if (rules.asOf > today) read.object(null, 'DATE_TO_COME', { day: rules.asOf });
  const byHand = handDecisionsOf(run);
  const cohort: Cohort = {
    id: newId(at),
    slug: slugOf(title.fr),
    title,
    owner,
    asOf: rules.asOf,
    year: rules.year,
    publishedAt: at,
    ruleSetId: ruleSet.id,
    ruleVersion,
    selected: frozen.admissions.length,
    undecided: withVerdict(run, 'undecided').length,
    examined: run.decisions.length,
    handPicked: byHand.filter((one) => one.verdict === 'in').length,
    setAside: byHand.filter((one) => one.verdict === 'out').length,
    hash: cohortHash(frozen),
    figureId: newId(at),
    withdrawn: null,
  };
  const { id, slug, selected, undecided, examined, hash, figureId } = cohort;
  const data = { owner: owner.id, slug, ruleSet: ruleSet.id, ruleVersion, selected, hash };
  const event = { event: 'cohort.published', subject: `champions/cohort/${id}`, data };
  return recordForm(ctx, 'champions.select', { sent, read, value: cohort }, event, async (tx) => {
    await recordCount(ctx, tx, cohort);
    await sql`insert into champions.cohort (id, slug, rule_set_id, version, title, published_at, selected, undecided, examined, hash, figure_id)
      values (${id}, ${slug}, ${ruleSet.id}, ${ruleVersion}, ${JSON.stringify(title)}::jsonb, ${at},
        ${selected}, ${undecided}, ${examined}, ${hash}, ${figureId})`.execute(tx);
    await sql`insert into champions.snapshot (cohort_id, salt, content) values (${id}, ${frozen.salt}, ${frozen.snapshot})`.execute(
      tx,
    );
    await sql`insert into champions.cohort_company (cohort_id, actor_id, track)
      select ${id}::uuid, (one ->> 0)::uuid, one ->> 1
      from jsonb_array_elements(${JSON.stringify(frozen.admissions)}::jsonb) as one`.execute(tx);
    await sql`insert into champions.cohort_hand_decision (cohort_id, actor_id, verdict, reason)
      select ${id}::uuid, one.id, one.verdict, one.reason
      from jsonb_to_recordset(${JSON.stringify(byHand)}::jsonb) as one (id uuid, verdict text, reason text)`.execute(
      tx,
    );
  });
}

async function recordCount(ctx: Ctx, tx: Tx, cohort: Cohort): Promise<void> {
  const { owner, publishedAt: at } = cohort;
  const indicatorId = await enterOwnIndicator(tx, owner, { id: newId(at), ...championsIndicator });
  const sourceId = newId(at);
  await addSource(tx, {
    id: sourceId,
    key: `cohort-${cohort.id}`,
    ownerId: owner.id,
    publisher: owner.name,
    title: cohort.title,
    url: cohortPath(cohort),
    published: civilDay(at),
  });
  await addFigure(tx, {
    id: cohort.figureId,
    indicatorId,
    ...figureTexts(cohort),
    says: { value: cohort.selected },
    asOf: cohort.asOf,
    sourceId,
    mark: 'S',
    at,
    addedBy: `${ctx.author.kind}/${ctx.author.id}`,
  });
}

/** Takes a cohort and its figure off the site. Its page stays, with the reason. */
export function withdrawCohort(ctx: Ctx, cohort: Cohort, sent: Sent): Saved<null> {
  const read = new FormReader<Refusal>(sent.form);
  const [reason, at] = [read.text('reason', 500), ctx.now()];
  const event = { event: 'cohort.withdrawn', subject: `champions/cohort/${cohort.id}` };
  return recordForm(ctx, 'champions.select', { sent, read, value: null }, event, async (tx) => {
    await sql`insert into champions.cohort_withdrawal (cohort_id, reason, withdrawn_at) values (${cohort.id}, ${reason}, ${at})`.execute(
      tx,
    );
    await withdrawFigureIfInForce(tx, {
      figureId: cohort.figureId,
      reason,
      at,
      by: `${ctx.author.kind}/${ctx.author.id}`,
    });
  });
}
