// A restored mission takes back what its merge gave. What a receiver entered itself, or has from another merge, stays.

import { isDeepStrictEqual } from 'node:util';
import { sql } from 'kysely';
import { correctionsOf } from '#evidence/public.ts';
import { addCorrection } from '#evidence/writes.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { returnIntroductions } from '#register/writes.ts';
import { missionPath } from '../../core/access.rules.ts';
import { delegatesOf, keysOf, type Mission, type MissionResult } from '../../core/model.rules.ts';
import { missionMeasures } from '../../core/outcome.rules.ts';
import { findMission, readResults } from '../queries.ts';
import { mayReceive, mergedSlugs, withMergedSlugs } from '../withdrawn.queries.ts';
import { copyAnswers, copyResults, storeSharedPlan } from './copy.actions.ts';
import { type PlanVersion, planAfterRestoring } from './rules.ts';

interface Restoring {
  readonly tx: Tx;
  readonly reader: Ctx;
  readonly restored: Mission;
  readonly reason: string;
  /** The restored mission's results, by their own id and by that of each copy found so far. */
  readonly originals: Map<string, MissionResult>;
}

async function givePlanBack(
  { tx, restored }: Restoring,
  { slug }: Mission,
  merged: readonly Mission[],
): Promise<void> {
  const { rows } =
    await sql<PlanVersion>`select award_id, intro, picture, stands, merged_mission is not null as "isByMerge"
    from outreach.mission_plan where mission = ${slug} order by seq`.execute(tx);
  await storeSharedPlan(tx, slug, planAfterRestoring(rows, merged), restored.slug);
}

/** Answers the keys of those who left. */
async function giveMembersBack(
  { tx, reader }: Restoring,
  receiver: Mission,
  merged: readonly Mission[],
): Promise<string[]> {
  const { slug } = receiver;
  const actors = merged
    .flatMap((one) => one.turns)
    .flatMap(({ actor, turn }) => (turn % 2 === 1 ? actor : []));
  const sirens = merged
    .flatMap((one) => one.companies)
    .flatMap(({ siren, turn }) => (turn % 2 === 1 ? siren : []));
  await sql`insert into outreach.delegate_turn (mission, actor, turn) select mission, actor, turn + 1
    from (select distinct on (actor) * from outreach.delegate_turn where mission = ${slug} order by actor, turn desc) as latest
    where is_copy and actor <> all(${actors}::text[])`.execute(tx);
  await sql`insert into outreach.company_turn (mission, siren, turn, name) select mission, siren, turn + 1, name
    from (select distinct on (siren) * from outreach.company_turn where mission = ${slug} order by siren, turn desc) as latest
    where is_copy and siren <> all(${sirens}::text[])`.execute(tx);
  const after = await findMission(reader, slug, { withdrawn: true });
  const staying = new Set(after && delegatesOf(after).map((one) => one.key));
  return delegatesOf(receiver).flatMap((one) => (staying.has(one.key) ? [] : keysOf(receiver, one)));
}

/** Those who left take their later answers along, unless the programme would then read what they told a territory. */
async function giveAnswersBack(
  { tx, restored }: Restoring,
  receiver: Mission,
  merged: readonly Mission[],
  left: readonly string[],
): Promise<void> {
  const wasAsked = sql`delegate in (select delegate from outreach.mission_answer where mission = ${restored.slug} and answer is null)`;
  const theirs = sql`delegate = any(${left}::text[]) and (${mayReceive(restored, receiver)}::boolean or ${wasAsked})`;
  await copyAnswers(tx, receiver.slug, restored.slug, theirs);
  await sql`delete from outreach.mission_answer where mission = ${receiver.slug} and (delegate, answer, at) in (
    select delegate, answer, at from outreach.mission_answer where mission = ${restored.slug})`.execute(tx);
  for (const { slug } of merged) await copyAnswers(tx, slug, receiver.slug);
}

function correctResult(
  { tx, reader, reason }: Restoring,
  slug: string,
  { id, measure }: MissionResult,
  action: 'withdrawn' | 'corrected',
  content: object,
): Promise<boolean> {
  const listedOn = missionPath({ slug });
  const record = { kind: 'outreach/mission_result', id, title: missionMeasures[measure].name, listedOn };
  return addCorrection(tx, {
    record,
    action,
    content,
    reason,
    formPath: `${listedOn}/resultats/${id}`,
    at: reader.now(),
  });
}

function termsOf({ measure, value, asOf, source }: MissionResult): object {
  return { measure, value, asOf, source };
}

/** A copy that was corrected corrects its original. Release 0.9 did not mark its copies, which are known by their values. */
async function giveResultsBack(
  restoring: Restoring,
  { slug }: Mission,
  merged: readonly Mission[],
  isMarked: boolean,
): Promise<void> {
  const { tx, reader, restored, originals } = restoring;
  const { rows } = await sql<{ id: string; of: string }>`select seq::text as id, copy_of::text as of
    from outreach.mission_result where mission = ${slug} and copy_of is not null`.execute(tx);
  const freed = new Set<string>();
  for (const copy of await readResults(reader, slug)) {
    const isEqual = (one: MissionResult): boolean => isDeepStrictEqual(termsOf(one), termsOf(copy));
    const original =
      originals.get(rows.find(({ id }) => id === copy.id)?.of ?? '') ??
      restored.results.find((one) => !isMarked && Number(one.id) < Number(copy.id) && isEqual(one));
    if (!original) continue;
    originals.set(copy.id, original);
    freed.add(copy.measure);
    const corrections = await correctionsOf(reader, 'outreach/mission_result', copy.id);
    if (corrections.length > 0 && !isEqual(original))
      await correctResult(restoring, restored.slug, original, 'corrected', termsOf(copy));
    await correctResult(restoring, slug, copy, 'withdrawn', { isGivenBack: true });
  }
  for (const { results } of merged)
    await copyResults(
      tx,
      slug,
      await readResults(reader, slug),
      results.filter((one) => freed.has(one.measure)),
    );
}

/** Call it once the mission is restored, with the missions that it led to, the nearest first. */
export async function giveBack(
  tx: Tx,
  ctx: Ctx,
  slug: string,
  receivers: readonly string[],
  reason: string,
): Promise<void> {
  const reader = { ...ctx, db: readOnly(tx) };
  const find = async (slugs: readonly string[]): Promise<Mission[]> =>
    (await Promise.all(slugs.map((one) => findMission(reader, one, { withdrawn: true })))).filter(
      (one) => one !== null,
    );
  const [restored] = await find([slug]);
  const survivor = receivers.at(-1);
  if (!restored || !survivor) return;
  const originals = new Map((await readResults(reader, slug)).map((one) => [one.id, one]));
  const restoring = { tx, reader, restored, reason, originals };
  const marks = await sql`select from outreach.mission_plan
    where mission = ${receivers[0]} and merged_mission = ${slug}`.execute(tx);
  for (const receiver of await find(receivers)) {
    const merged = await find(await mergedSlugs(reader, receiver.slug));
    await givePlanBack(restoring, receiver, merged);
    await giveAnswersBack(restoring, receiver, merged, await giveMembersBack(restoring, receiver, merged));
    await giveResultsBack(restoring, receiver, merged, marks.rows.length > 0);
  }
  const origins = await withMergedSlugs(reader, slug);
  await sql`update outreach.call set mission = ${slug}, first_mission = nullif(first_mission, ${slug})
    where mission = ${survivor} and first_mission = any(${origins}::text[])`.execute(tx);
  await returnIntroductions(tx, origins, slug);
}
