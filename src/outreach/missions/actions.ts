import { sql } from 'kysely';
import type { CohortWithMembers } from '#champions/public.ts';
import type { CorrectionRequest } from '#evidence/public.ts';
import { type CorrectionResult, correctRecord } from '#evidence/writes.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { those } from '#kit/http/route-line.ts';
import type { PlaceAbroad } from '#label/public.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import { type Written, writeAct } from '../core/actions.ts';
import type {
  Delegate,
  Mission,
  MissionPlan,
  MissionResult,
  Presentation,
  RequestsTo,
  Tie,
} from '../core/model.rules.ts';
import type { OutreachTables } from '../core/tables.ts';
import { type Teller, watchDelegation, watchPlan } from './news.actions.ts';

export interface NewPlan extends Pick<MissionPlan, 'name' | 'startsOn' | 'endsOn'> {
  readonly place: PlaceAbroad;
  readonly tie: Tie;
  readonly isEnglishChecked?: boolean;
  /** Left out, it stays as it is: `nobody` for a new mission. */
  readonly requestsTo?: RequestsTo | undefined;
}

export interface NewResults extends Pick<MissionResult, 'asOf' | 'source'> {
  readonly figures: readonly Pick<MissionResult, 'measure' | 'value'>[];
}

/** Announces a mission, or changes its plan: its address stays. */
export function planMission(
  ctx: Ctx,
  mission: Mission | null,
  { values: { name, place, startsOn, endsOn, tie, requestsTo, isEnglishChecked }, key }: Submitted<NewPlan>,
  { slug = mission?.slug ?? slugOf(name.fr), teller = null }: { slug?: string; teller?: Teller } = {},
): Written {
  const isTerritorys = tie.owner || (mission?.owner && mission.award?.id === tie.id);
  const told = requestsTo === 'company' && !isTerritorys ? 'team' : requestsTo;
  const data = {
    ...place,
    name: JSON.stringify(name),
    starts_on: startsOn,
    ends_on: endsOn,
    award_id: tie.id,
  };
  return writeAct(ctx, key, { event: 'mission.planned', slug, data }, async (tx, untyped) => {
    if (!mission)
      await tx
        .insertInto('outreach.mission')
        .values({ slug, standing: tie.standing, owner_id: tie.owner?.id ?? null })
        .execute();
    await lockMission(tx, slug);
    const tell = await watchPlan(untyped, teller, mission, slug);
    await sql`insert into outreach.mission_plan (mission, name, city, country, starts_on, ends_on, award_id, intro, picture, stands, requests_to, checked_english)
      select slug, ${data.name}::jsonb, ${place.city}::text, ${place.country}::text, ${startsOn}::date, ${endsOn}::date,
        ${tie.id}::uuid, intro, picture, stands, nullif(coalesce(${told ?? null}::text, requests_to), 'nobody'),
        ${isEnglishChecked ? 'name' : null}::text
      from outreach.mission left join outreach.mission_plan as plan on plan.mission = slug
      where slug = ${slug} order by seq desc limit 1`.execute(tx);
    await tell();
  });
}

export async function lockMission(tx: Tx | Tx<OutreachTables>, slug: string): Promise<void> {
  await sql`select pg_advisory_xact_lock(hashtext('outreach.mission'), hashtext(${slug}))`.execute(tx);
}

/** A write to the members or their stands, of which those concerned are told if `teller` is given. */
export function withNews(
  teller: Teller,
  slug: string,
  write: (tx: Tx<OutreachTables>) => Promise<unknown>,
): (tx: Tx<OutreachTables>, untyped: Tx) => Promise<void> {
  return async (tx, untyped) => {
    await lockMission(tx, slug);
    const tell = await watchDelegation(untyped, teller, slug);
    await write(tx);
    await tell();
  };
}

/** Replaces the picture, the introduction and the stands, and keeps the rest of the plan. */
export function presentMission(
  ctx: Ctx,
  { slug }: Pick<Mission, 'slug'>,
  given: Presentation & { readonly isEnglishChecked?: boolean },
  key: string,
  teller: Teller = null,
): Written {
  const [intro, picture, stands] = [given.intro, given.picture, given.stands].map(
    (one) => one && JSON.stringify(one),
  );
  return writeAct(
    ctx,
    key,
    { event: 'mission.presented', slug },
    withNews(teller, slug, async (tx) => {
      await sql`insert into outreach.mission_plan (mission, name, city, country, starts_on, ends_on, award_id, intro, picture, stands, requests_to, checked_english)
      select mission, name, city, country, starts_on, ends_on, award_id, ${intro}::jsonb, ${picture}::jsonb, ${stands}::jsonb, requests_to,
        ${given.isEnglishChecked ? 'intro' : null}::text
      from outreach.mission_plan where mission = ${slug} order by seq desc limit 1`.execute(tx);
    }),
  );
}

// The journal names no actor: it is public for ever, and a profile may be withdrawn from the register.

/** Adds an organisation of any territory's register, or a company that is in none, by its name and SIREN. */
export function joinMission(
  ctx: Ctx,
  { slug, turns, companies, holderId }: Mission,
  { values: { actor, name, siren }, key }: Submitted<Omit<Delegate, 'key'>>,
  teller: Teller = null,
  actingId?: string,
): Written {
  const last = actor
    ? turns.find((one) => one.actor === actor.slug)
    : companies.find((one) => one.siren === siren);
  const turn = last?.turn ?? 0;
  // A company that the page no longer shows has not left, so it takes the next odd turn.
  const row = { mission: slug, turn: turn + (!actor && turn % 2 === 1 ? 2 : 1) };
  return writeAct(
    ctx,
    key,
    { event: 'mission.joined', slug },
    withNews(teller, slug, (tx) =>
      actor
        ? tx
            .insertInto('outreach.delegate_turn')
            .values({ ...row, actor: actor.slug })
            .execute()
        : tx
            .insertInto('outreach.company_turn')
            .values({ ...row, name, siren: siren ?? '', team_id: holderId === actingId ? holderId : null })
            .execute(),
    ),
  );
}

/** Adds the ticked members of a published cohort. */
export function joinFromCohort(
  ctx: Ctx,
  { mission: { slug, turns }, cohort }: { mission: Mission; cohort: CohortWithMembers },
  { values: { members }, key }: Submitted<Pick<CohortWithMembers, 'members'>>,
  teller: Teller = null,
): Written {
  const lastTurns = new Map(turns.map((one) => [one.actor, one.turn]));
  const rows = members.map(({ slug: actor }) => ({
    mission: slug,
    actor,
    turn: (lastTurns.get(actor) ?? 0) + 1,
  }));
  return writeAct(
    ctx,
    key,
    { event: 'mission.joined', slug, data: { cohort: cohort.slug } },
    withNews(teller, slug, (tx) => tx.insertInto('outreach.delegate_turn').values(rows).execute()),
  );
}

/** A member leaves with every profile that was merged into it. */
export function leaveMission(
  ctx: Ctx,
  { slug, turns, companies }: Mission,
  { values: { member }, key }: Submitted<{ readonly member: Delegate }>,
  teller: Teller = null,
): Written {
  const rows = turns
    .filter((one) => one.turn % 2 === 1 && (one.goes?.slug ?? one.actor) === member.key)
    .map(({ actor, turn }) => ({ mission: slug, actor, turn: turn + 1 }));
  const bySiren = companies
    .filter(({ goes, siren }) => (member.actor ? goes?.slug === member.key : siren === member.siren))
    .map(({ siren, name, turn }) => ({ mission: slug, siren, name, turn: turn + 1, team_id: null }));
  return writeAct(
    ctx,
    key,
    { event: 'mission.left', slug },
    withNews(teller, slug, async (tx) => {
      if (bySiren.length > 0) await tx.insertInto('outreach.company_turn').values(bySiren).execute();
      if (rows.length > 0) await tx.insertInto('outreach.delegate_turn').values(rows).execute();
    }),
  );
}

/** Records results, or lines of the budget. */
export function recordResults(
  ctx: Ctx,
  { slug }: Pick<Mission, 'slug'>,
  { values: { figures, asOf, source }, key }: Submitted<NewResults>,
): Written {
  const origin = { as_of: asOf, source: JSON.stringify(source) };
  const data = { ...origin, ...Object.fromEntries(figures.map((one) => [one.measure, String(one.value)])) };
  const rows = figures.map((one) => ({ ...one, ...origin, mission: slug }));
  return writeAct(ctx, key, { event: 'mission.measured', slug, data }, (tx) =>
    tx.insertInto('outreach.mission_result').values(rows).execute(),
  );
}

/** Corrects, withdraws or restores one of the mission's results. */
export function correctMission(
  ctx: Ctx,
  { slug }: Mission,
  request: CorrectionRequest<object>,
): CorrectionResult {
  return correctRecord(ctx, request, {
    allowed: those(outreachPermissions, 'mission.write'),
    subject: `outreach/mission/${slug}`,
  });
}
