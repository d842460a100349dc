import { type RawBuilder, sql } from 'kysely';
import { awardHolderSql } from '#funding/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import type { CompanyReader } from '#register/public.ts';
import type { Application, Filing } from './application.rules.ts';
import type { CallWithQuestions, PlaceCall } from './call.rules.ts';

type Reader = Pick<Ctx, 'db'>;

const missionTeam = sql`(select coalesce(${sql.raw(awardHolderSql('plan.award_id'))}, m.owner_id)
  from outreach.mission as m,
    (select award_id from outreach.mission_plan where mission = c.mission order by seq desc limit 1) as plan
  where m.slug = c.mission)`;
const callColumns = sql`c.id, c.slug, c.title, c.text, c.opens_on as "opensOn", c.closes_on as "closesOn",
  c.closes_at as "closesAt", c.allows_founders as "allowsFounders", c.places, c.prize,
  c.mission, c.state, c.cancel_reason as "cancelReason", c.results_at as "resultsAt", c.added_kind as "addedKind",
  c.starting_grid as "startingGrid", (select min(at) from outreach.call_version where call_id = c.id) as "publishedAt",
  o.kind = 'territory' and c.mission is not null and o.id is distinct from ${missionTeam} as "hasLostMission",
  jsonb_build_object('id', o.id, 'slug', o.slug, 'name', o.name,
    'kind', case o.kind when 'territory' then 'territory' else 'programme' end,
    'main', o.kind <> 'territory' or o.id = (select register.main_territory())) as owner`;
const fromCalls = sql`from outreach.call as c join people.organisation as o on o.id = c.owner_id`;

/** Those of the whole instance, drafts included, the last to close first. */
export async function listCalls({ db }: Reader): Promise<PlaceCall[]> {
  const { rows } =
    await sql<PlaceCall>`select ${callColumns} ${fromCalls} order by c.closes_on desc, c.id desc`.execute(db);
  return rows;
}

/** The territories that have published a call, and null if the programme has. */
export async function publicCallOwners(ctx: Reader): Promise<(string | null)[]> {
  const calls = (await listCalls(ctx)).filter((one) => one.state !== 'draft');
  return calls.map(({ owner }) => (owner.kind === 'territory' ? owner.id : null));
}

async function withQuestions({ db }: Reader, condition: RawBuilder<boolean>): Promise<CallWithQuestions[]> {
  const { rows } = await sql<CallWithQuestions>`select ${callColumns}, c.working_copy as "workingCopy",
      (select coalesce(jsonb_agg(questionnaire order by version), '[]') from outreach.call_version where call_id = c.id) as versions
    ${fromCalls} where ${condition} order by c.id desc`.execute(db);
  return rows;
}

export async function findCall(ctx: Reader, slug = ''): Promise<CallWithQuestions | null> {
  return /^[a-z0-9-]+$/.test(slug) ? ((await withQuestions(ctx, sql`c.slug = ${slug}`))[0] ?? null) : null;
}

export async function callById(ctx: Reader, id: string): Promise<CallWithQuestions | null> {
  return (await withQuestions(ctx, sql`c.id = ${id}`))[0] ?? null;
}

/** The published questionnaires of other calls, which are public, and the owner's own drafts. */
export async function copySources(
  ctx: Reader,
  { id, owner }: PlaceCall,
): Promise<{ call: PlaceCall; questionnaire: Questionnaire }[]> {
  const calls = await withQuestions(
    ctx,
    sql`c.id <> ${id} and (c.state <> 'draft' or c.owner_id = ${owner.id})`,
  );
  return calls.map((call) => ({ call, questionnaire: call.versions.at(-1) ?? call.workingCopy }));
}

/** Every change to a call or to its applications takes this lock first. Null once the draft is deleted. */
export async function lockCall(tx: Tx, id: string): Promise<CallWithQuestions | null> {
  await sql`select from outreach.call where id = ${id} for no key update`.execute(tx);
  return callById({ db: readOnly(tx) }, id);
}

/** The jury keeps the waiting list. */
export const stateNow = `case when a.state = 'filed' and exists (
  select from jury.waiting where subject = 'outreach/call/' || a.call_id and application_id = a.id) then 'waiting' else a.state end`;

/** `a` is the application. In the order of filing. */
async function applicationsWhere({ db }: Reader, condition: RawBuilder<boolean>): Promise<Application[]> {
  const { rows } = await sql<Application>`
    select a.id, a.call_id as "callId", a.organisation_id as "organisationId", a.contact_email as "contactEmail",
      a.is_outside as "isOutside", ${sql.raw(stateNow)} as state, a.number, a.name, a.siret, a.version, a.answers, a.draft, a.filed_at as "filedAt",
      a.changed_at as "changedAt", a.reason, a.seat, (a.earlier -> -1 ->> 'replacedAt')::timestamptz as "correctedAt",
      case when a.country is not null then jsonb_build_object('country', a.country, 'registration', a.registration) end as abroad,
      (select max((filing ->> 'replacedAt')::timestamptz) from jsonb_array_elements(a.earlier) as filing
        where filing -> 'namesCompany' is null) as "revisedAt",
      (select jsonb_build_object('id', r.id, 'slug', r.slug, 'name', r.name, 'siren', r.siren,
          'isListed', r.state = 'listed' and r.visibility = 'public', 'isTeamOnly', r.visibility = 'team',
          'activeUntil', r.active_until, 'isArchived', r.state = 'withdrawn')
        from register.actor as r where r.id = (select register.holder(a.actor_id))) as actor
    from outreach.application as a where ${condition} order by a.number, a.id`.execute(db);
  return rows;
}

/** Drafts are left out: only their authors read them. */
export function filedApplications(ctx: Reader, call: Pick<PlaceCall, 'id'>): Promise<Application[]> {
  return applicationsWhere(ctx, sql`a.call_id = ${call.id} and a.state <> 'draft'`);
}

export function winnersOf(ctx: Reader, call: PlaceCall): Promise<Application[]> {
  return applicationsWhere(ctx, sql`a.call_id = ${call.id} and (a.state = 'chosen' or a.seat is not null)`);
}

export async function findApplication(ctx: Reader, id: string): Promise<Application | null> {
  return (await applicationsWhere(ctx, sql`a.id = ${id}`))[0] ?? null;
}

/** Those of these applicants, drafts included. */
export function applicationsOf(ctx: Reader, organisationIds: readonly string[]): Promise<Application[]> {
  return applicationsWhere(ctx, sql`a.organisation_id = any(${organisationIds}::uuid[])`);
}

/** What one of a company's people reads: those of their applicant organisations, and those that the team filed with their address. */
export function applicationsOfCompany(
  ctx: Reader,
  actorIds: readonly string[],
  { applicantIds, email }: CompanyReader,
): Promise<Application[]> {
  return applicationsWhere(
    ctx,
    sql`(a.organisation_id = any(${applicantIds}::uuid[]) or a.organisation_id is null and a.state <> 'draft'
      and a.actor_id = any(${actorIds}::uuid[]) and a.contact_email = ${email})`,
  );
}

/** Those that the call's own team began for a company. */
export function teamDrafts(ctx: Reader, call: PlaceCall): Promise<Application[]> {
  return applicationsWhere(
    ctx,
    sql`a.call_id = ${call.id} and a.state = 'draft' and a.organisation_id is null`,
  );
}

export function applicationsOfActors(ctx: Reader, actorIds: readonly string[]): Promise<Application[]> {
  return applicationsWhere(ctx, sql`a.actor_id = any(${actorIds}::uuid[]) and a.state <> 'draft'`);
}

/** What an application said before its last correction. */
export async function previousFiling({ db }: Reader, id: string): Promise<Filing | null> {
  const { rows } = await sql<{ filing: Filing | null }>`
    select earlier -> -1 as filing from outreach.application where id = ${id}`.execute(db);
  return rows[0]?.filing ?? null;
}

export type StateCounts = Readonly<Partial<Record<Application['state'], number>>>;

/** By call id. */
export async function stateCounts(
  { db }: Reader,
  calls: readonly PlaceCall[],
): Promise<Map<string, StateCounts>> {
  if (calls.length === 0) return new Map();
  const { rows } = await sql<{ id: string; counts: StateCounts }>`
    select call_id as id, jsonb_object_agg(state, count) as counts from (
      select call_id, ${sql.raw(stateNow)} as state, count(*) from outreach.application as a
      where call_id = any(${calls.map((one) => one.id)}::uuid[]) and state <> 'draft' group by 1, 2) as counted
    group by call_id`.execute(db);
  return new Map(rows.map(({ id, counts }) => [id, counts]));
}

/** Whom news of a call concerns: those with a draft or with an application that is still in play. */
export function concernedApplications(ctx: Reader, call: PlaceCall): Promise<Application[]> {
  return applicationsWhere(ctx, sql`a.call_id = ${call.id} and a.state in ('draft', 'filed', 'chosen')`);
}
