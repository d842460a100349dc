// What a mission receives from one that is merged into it. Each copy is marked, so that `giveBack` can find it.
import { type RawBuilder, sql } from 'kysely';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { moveIntroductions } from '#register/writes.ts';
import type { Mission, MissionResult } from '../../core/model.rules.ts';
import { withMergedSlugs } from '../withdrawn.queries.ts';
import { changeDelegation } from '../writes.ts';
import { type SharedPlan, withMissingParts } from './rules.ts';

export async function storeSharedPlan(
  tx: Tx,
  slug: string,
  plan: SharedPlan,
  mergedSlug: string,
): Promise<void> {
  const [intro, picture, stands] = [plan.intro, plan.picture, plan.stands].map(
    (one) => one && JSON.stringify(one),
  );
  await sql`insert into outreach.mission_plan (mission, name, city, country, starts_on, ends_on, award_id, intro, picture, stands, requests_to, merged_mission)
    select mission, name, city, country, starts_on, ends_on, ${plan.award_id}::uuid,
      ${intro}::jsonb, ${picture}::jsonb, ${stands}::jsonb, requests_to, ${mergedSlug}::text
    from outreach.mission_plan where mission = ${slug} order by seq desc limit 1`.execute(tx);
}

/** Both count the same trip, so of two results the later stands. */
export async function copyResults(
  tx: Tx,
  slug: string,
  own: readonly MissionResult[],
  given: readonly MissionResult[],
): Promise<void> {
  const later = given.filter((one) =>
    own.every(({ measure, asOf }) => measure !== one.measure || asOf < one.asOf),
  );
  for (const { id, measure, value, asOf, source, answered, delegates } of later)
    await sql`insert into outreach.mission_result (mission, measure, value, as_of, source, answered, delegates, copy_of)
      values (${slug}, ${measure}, ${value}, ${asOf}, ${JSON.stringify(source)}::jsonb, ${answered}, ${delegates}, ${id}::bigint)`.execute(
      tx,
    );
}

/** Of a company's two answers, the later stands. A copy is known by its date, which it keeps. `which` is about the table `given`. */
export async function copyAnswers(
  tx: Tx,
  from: string,
  to: string,
  which: RawBuilder<unknown> = sql`true`,
): Promise<void> {
  await sql`insert into outreach.mission_answer (id, mission, delegate, answer, revision, at, team_id)
    select gen_random_uuid(), ${to}::text, delegate, answer, row_number() over (order by revision) + (
        select coalesce(max(revision), 0) from outreach.mission_answer where mission = ${to}), at, team_id
    from outreach.mission_answer as given
    where mission = ${from} and answer is not null and ${which} and not exists (
      select from outreach.mission_answer as own
      where own.mission = ${to} and own.delegate = given.delegate and own.answer is not null and own.at >= given.at)`.execute(
    tx,
  );
}

export async function copyMission(tx: Tx, kept: Mission, other: Mission): Promise<void> {
  await storeSharedPlan(tx, kept.slug, withMissingParts(kept, other), other.slug);
  const joining = [
    ...other.turns.flatMap(({ actor, turn }) =>
      turn % 2 === 1 ? { slug: actor, siren: null, name: actor } : [],
    ),
    ...other.companies.flatMap(({ siren, name, turn, teamId }) =>
      turn % 2 === 1 ? { slug: null, siren, name, teamId } : [],
    ),
  ];
  await changeDelegation(tx, kept.slug, { joining, leaving: [] }, true);
  await copyResults(tx, kept.slug, kept.results, other.results);
  await copyAnswers(tx, other.slug, kept.slug);
  // A call may have been given another mission by hand since an earlier merge.
  const origins = await withMergedSlugs({ db: readOnly(tx) }, other.slug);
  await sql`update outreach.call set mission = ${kept.slug},
      first_mission = case when first_mission = any(${origins}::text[]) then first_mission else mission end
    where mission = ${other.slug}`.execute(tx);
  await moveIntroductions(tx, other.slug, kept.slug);
}
