// A cohort made of the winners of a call. Its rule set has no track: all are picked by hand.

import { sql } from 'kysely';
import { withdrawFigureIfInForce } from '#evidence/writes.ts';
import type { JournalEvent } from '#journal/record.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { type Cohort, type Owner, winnerOf } from '../core/cohort.rules.ts';
import type { RuleContent, RuleSet } from '../rule-sets/rule-set.rules.ts';
import { type Measured, runSelection } from '../selection/run.rules.ts';
import { membersChanged } from './figure.rules.ts';
import { freezeRun, recordCount, retractPlaces, storeCohort, storeWithdrawal } from './writes.ts';

interface Picked {
  /** Chosen by the caller, and the same at each change. */
  readonly ruleSetId: string;
  readonly owner: Owner;
  readonly title: Said;
  readonly callPath: string;
  /** The cohort in force with this rule set. */
  readonly former: Cohort | undefined;
  readonly actorIds: readonly string[];
}

/** By actor's id, the number of the roster with which it last joined. */
type Members = Readonly<Record<string, number>>;

/** `reason` is public. The caller checks the owner's right, holds a lock of its own and records the returned events. */
export async function withdrawPickedCohort(
  ctx: Ctx,
  tx: Tx,
  cohort: Cohort,
  reason: string,
): Promise<JournalEvent[]> {
  await storeWithdrawal(ctx, tx, cohort, reason);
  return [{ event: 'cohort.withdrawn', subject: `champions/cohort/${cohort.id}` }];
}

/**
 * Publishes the cohort, or changes the members of the one in force: its address, and the places of those who stay, do not change.
 * The caller does as for `withdrawPickedCohort`.
 */
export async function setPickedCohort(ctx: Ctx, tx: Tx, picked: Picked): Promise<JournalEvent[]> {
  const { ruleSetId, title, actorIds, callPath, former } = picked;
  const [at, reason] = [ctx.now(), winnerOf(title).fr];
  if (!former && actorIds.length === 0) return [];
  const ruleSet = await enterRuleSet(tx, picked, at);
  await sql`insert into champions.hand_decision (rule_set_id, actor_id, verdict, reason, decided_at)
    select ${ruleSetId}::uuid, actor_id, case when is_in then 'in' end, case when is_in then ${reason}::text else '' end, ${at}::timestamptz
    from (select actor_id, actor_id = any(${actorIds}::uuid[]) as is_in from (
      select unnest(${actorIds}::uuid[]) as actor_id
      union select actor_id from champions.hand_decision where rule_set_id = ${ruleSetId}) as known) as decided`.execute(
    tx,
  );
  const decided = { event: 'companies.decided_by_hand', subject: `champions/hand-decisions/${ruleSetId}` };
  if (former) {
    await changeMembers(ctx, tx, { ...former, callPath }, actorIds);
    return [decided];
  }
  const companies = actorIds.map(
    (id): Measured => ({ id, region: null, measures: {}, hand: { verdict: 'in', reason } }),
  );
  const run = runSelection(ruleSet.content, companies);
  const made = freezeRun(ruleSet, run, title, at, await freeSlug(tx, title));
  const cohort = { ...made.cohort, callPath };
  await storeCohort(ctx, tx, { ...made, cohort });
  await storeRoster(tx, cohort, 0, Object.fromEntries(actorIds.map((id) => [id, 0])), at);
  return [decided, made.event];
}

async function storeRoster(
  tx: Tx,
  cohort: Cohort,
  number: number,
  members: Members,
  at: Date,
): Promise<void> {
  await sql`insert into champions.cohort_roster (cohort_id, number, members, call_path, figure_id, at)
    values (${cohort.id}, ${number}, ${JSON.stringify(members)}::jsonb, ${cohort.callPath}, ${cohort.figureId}, ${at})`.execute(
    tx,
  );
}

/** Adds a roster, and replaces the figure if the count changes. */
async function changeMembers(ctx: Ctx, tx: Tx, cohort: Cohort, actorIds: readonly string[]): Promise<void> {
  const at = ctx.now();
  const { rows } = await sql<{ last: number | null }>`
    select max(number) as last from champions.cohort_roster where cohort_id = ${cohort.id}`.execute(tx);
  const last = rows[0]?.last ?? null;
  const held = await sql<{ id: string; joined: number }>`
    select register.holder(actor_id) as id, min(joined) as joined from (
      select one.key::uuid as actor_id, one.value::int as joined from champions.cohort_roster, jsonb_each_text(members) as one
      where cohort_id = ${cohort.id} and number = ${last}::int
      union all select actor_id, 0 from champions.cohort_company where cohort_id = ${cohort.id} and ${last}::int is null) as m
    group by 1`.execute(tx);
  const before: Members = Object.fromEntries(held.rows.map(({ id, joined }) => [id, joined]));
  await retractPlaces(
    tx,
    cohort,
    Object.keys(before).filter((id) => !actorIds.includes(id)),
    at,
  );
  // A cohort published before rosters were kept has none.
  if (last === null) await storeRoster(tx, cohort, 0, before, cohort.publishedAt);
  const number = (last ?? 0) + 1;
  const selected = actorIds.length;
  const figureId = selected === cohort.selected ? cohort.figureId : newId(at);
  const next = { ...cohort, selected, figureId, publishedAt: at, asOf: civilDay(at) };
  if (figureId !== cohort.figureId) {
    const [reason, by] = [membersChanged, `${ctx.author.kind}/${ctx.author.id}`];
    await withdrawFigureIfInForce(tx, { figureId: cohort.figureId, reason, at, by });
    await recordCount(ctx, tx, next, `cohort-${cohort.id}-${number}`);
  }
  await storeRoster(
    tx,
    next,
    number,
    Object.fromEntries(actorIds.map((id) => [id, before[id] ?? number])),
    at,
  );
}

/** Its first version, whatever the owner made of it since. */
async function enterRuleSet(tx: Tx, { ruleSetId: id, owner, title }: Picked, at: Date): Promise<RuleSet> {
  const { rows } = await sql<{ content: RuleContent }>`select content from champions.rule_version
    where rule_set_id = ${id} and version = 1`.execute(tx);
  if (rows[0]) return { id, owner, version: 1, content: rows[0].content };
  const asOf = civilDay(at);
  const year = Number(asOf.slice(0, 4)) - 1;
  const content: RuleContent = { title, asOf, year, edition: null, eligibility: [], tracks: [] };
  await sql`insert into champions.rule_set (id, owner_id) values (${id}, ${owner.id})`.execute(tx);
  await sql`insert into champions.rule_version (rule_set_id, version, content, saved_at)
    values (${id}, 1, ${JSON.stringify(content)}::jsonb, ${at})`.execute(tx);
  return { id, owner, version: 1, content };
}

async function freeSlug(tx: Tx, title: Said): Promise<string> {
  const base = slugOf(title.fr);
  const { rows } = await sql<{
    slug: string;
  }>`select slug from champions.cohort where starts_with(slug, ${base})`.execute(tx);
  const taken = new Set(rows.map((row) => row.slug));
  let slug = base;
  for (let number = 2; taken.has(slug); number++) slug = `${base}-${number}`;
  return slug;
}
