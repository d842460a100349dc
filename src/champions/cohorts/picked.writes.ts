// A cohort whose members were chosen elsewhere, such as the winners of a call. Its rule set has no track: all are picked by hand.
import { sql } from 'kysely';
import type { JournalEvent } from '#journal/record.ts';
import type { Said } from '#kit/base/i18n.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Cohort, Owner } from '../core/cohort.rules.ts';
import type { RuleContent, RuleSet } from '../rule-sets/rule-set.rules.ts';
import { type Measured, runSelection } from '../selection/run.rules.ts';
import { freezeRun, storeCohort, storeWithdrawal } from './writes.ts';

interface Picked {
  /** Chosen by the caller, and the same at each change. */
  readonly ruleSetId: string;
  readonly owner: Owner;
  readonly title: Said;
  readonly actorIds: readonly string[];
  /** Both are public: why each company is in, and why the former cohort is withdrawn. */
  readonly reason: string;
  readonly withdrawalReason: string;
}

/**
 * A cohort is frozen, so other members mean another cohort: this withdraws the one in force, and publishes the next unless it would be
 * empty. The caller checks the owner's right, holds a lock of its own and records the returned events.
 */
export async function replacePickedCohort(ctx: Ctx, tx: Tx, picked: Picked): Promise<JournalEvent[]> {
  const { ruleSetId, title, actorIds, reason } = picked;
  const at = ctx.now();
  const former = await sql<
    Pick<Cohort, 'id' | 'figureId'>
  >`select id, figure_id as "figureId" from champions.cohort
    where rule_set_id = ${ruleSetId} and id not in (select cohort_id from champions.cohort_withdrawal)`.execute(
    tx,
  );
  const events: JournalEvent[] = [];
  for (const cohort of former.rows) {
    await storeWithdrawal(ctx, tx, cohort, picked.withdrawalReason);
    events.push({ event: 'cohort.withdrawn', subject: `champions/cohort/${cohort.id}` });
  }
  const ruleSet = await enterRuleSet(tx, picked, at);
  await sql`insert into champions.hand_decision (rule_set_id, actor_id, verdict, reason, decided_at)
    select ${ruleSetId}::uuid, actor_id, case when is_in then 'in' end, case when is_in then ${reason}::text else '' end, ${at}::timestamptz
    from (select actor_id, actor_id = any(${actorIds}::uuid[]) as is_in from (
      select unnest(${actorIds}::uuid[]) as actor_id
      union select actor_id from champions.hand_decision where rule_set_id = ${ruleSetId}) as known) as decided`.execute(
    tx,
  );
  events.push({ event: 'companies.decided_by_hand', subject: `champions/hand-decisions/${ruleSetId}` });
  if (actorIds.length === 0) return events;
  const companies = actorIds.map(
    (id): Measured => ({ id, region: null, measures: {}, hand: { verdict: 'in', reason } }),
  );
  const made = freezeRun(
    ruleSet,
    runSelection(ruleSet.content, companies),
    title,
    at,
    await freeSlug(tx, title),
  );
  await storeCohort(ctx, tx, made);
  return [...events, made.event];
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
