import { type Expression, sql } from 'kysely';
import { type ApplicationSummary, ofSameCompany, type SummarySource } from '#intake/public.ts';
import { isId } from '#kit/base/ids.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { prepared } from '#kit/db/connection.ts';
import { among, idArray } from '#kit/db/parameters.ts';
import { ofUndertaking, withLinkedUnits } from '../beneficiaries/linked-units.queries.ts';
import { readCalls } from '../ledger/envelopes.queries.ts';
import { type Application, type Award, isAward, isImported } from '../model/application.rules.ts';
import { stateOf } from '../model/application-state.rules.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';
import { type Call, callState } from '../model/call.rules.ts';
import { applicationPath, applyPath } from '../model/paths.rules.ts';
import { applicantMandates, oversees } from '../model/rights.rules.ts';
import { cachedApplications } from './cache.queries.ts';
import { draftsOf } from './drafts.queries.ts';
import { holderId, readApplications } from './rows.queries.ts';

type Db = Pick<Ctx, 'db'>;

const awarded = sql<boolean>`exists (select from funding.decision where application_id = application.id and outcome = 'awarded')`;

const isAwarded = sql<boolean>`(select true from funding.decision where application_id = id and outcome = 'awarded')`;

/** The calls that this person oversees, and the organisations for which they apply. */
function reachOf(hand: ActionContext, calls: readonly Call[]): { overseen: string[]; own: string[] } {
  return {
    overseen: calls.filter((one) => oversees(hand, one.envelope)).map((one) => one.id),
    own: applicantMandates(hand.viewer).map((one) => one.organisationId),
  };
}

/** Whose they are is a condition of the query: one that is not theirs costs what one that does not exist costs. */
function theirs(hand: ActionContext, calls: readonly Call[]) {
  const { overseen, own } = reachOf(hand, calls);
  return sql<boolean>`(${among('call_id', overseen)} or ${holderId} = any (${idArray(own)}))`;
}

/** The applications that this person filed or oversees. */
export async function ownApplications(hand: ActionContext): Promise<Application[]> {
  const cached = await cachedApplications(hand.ctx);
  if (!cached) return readApplications(hand.ctx, (calls) => theirs(hand, calls));
  const { overseen, own } = reachOf(hand, cached.calls);
  return cached.applications.filter(
    (one) => overseen.includes(one.call.id) || own.includes(one.organisationId),
  );
}

/** Among those, the ones that these organisations filed. */
export async function applicationsFiledBy(
  hand: ActionContext,
  ids: readonly string[],
): Promise<Application[]> {
  if (ids.length === 0) return [];
  return (await ownApplications(hand)).filter((one) => ids.includes(one.organisationId));
}

/** One of those, or any award: null for anything else. */
export async function findApplication(hand: ActionContext, id = ''): Promise<Application | null> {
  if (!isId(id)) return null;
  const [one] = await readApplications(
    hand.ctx,
    (calls) => sql`id = ${id} and (${awarded} or ${theirs(hand, calls)})`,
  );
  return one ?? null;
}

/** Of these legal units: the awards, and the applications that this person filed or oversees. */
export async function readableApplicationsOf(
  hand: ActionContext,
  sirens: readonly string[],
): Promise<Application[]> {
  if (sirens.length === 0) return [];
  const ids = await idsOfUnits(hand.ctx, new Set(sirens), sql`true`);
  if (ids.length === 0) return [];
  const found = await readApplications(
    hand.ctx,
    (calls) => sql`${among('id', ids)} and (${awarded} or ${theirs(hand, calls)})`,
  );
  return found.filter((one) => sirens.includes(legalUnitOf(one)));
}

/** Checks no right: for an act that has. */
export async function applicationsById(ctx: Db, ids: readonly string[]): Promise<Application[]> {
  return ids.length === 0 ? [] : readApplications(ctx, () => among('id', ids));
}

/** The awards of the calls that `of` keeps, in the order they were filed. */
export async function readAwards(ctx: Db, of: (call: Call) => boolean = () => true): Promise<Award[]> {
  const kept = (calls: readonly Call[]) => calls.filter(of).map((one) => one.id);
  const cached = await cachedApplications(ctx);
  if (!cached)
    return (
      await readApplications(ctx, (calls) => sql`${awarded} and ${among('call_id', kept(calls))}`)
    ).filter(isAward);
  const callIds = new Set(kept(cached.calls));
  return cached.applications.filter((one): one is Award => isAward(one) && callIds.has(one.call.id));
}

/** The awards of these legal units, each given as `legalUnitOf` does, or by one of its SIRETs. */
export async function awardsTo(ctx: Db, ...units: readonly string[]): Promise<Award[]> {
  return (await applicationsOfUnits(ctx, units, isAwarded)).filter(isAward);
}

/** What `ceilingsPassed` counts: the legal unit's awards and, if this application declares de minimis aid, its single undertaking's applications. */
export function countedWith(ctx: Db, application: Application): Promise<Application[]> {
  if (application.deMinimisCents === null) return awardsTo(ctx, legalUnitOf(application));
  const { linkedUnits: _, ...unlinked } = application;
  return countedTogether(ctx.db, [unlinked])(unlinked);
}

/** The first statement of `countedTogether`, for a caller that sends it ahead. */
export function countedIds(ctx: Db, applications: readonly Application[]): Promise<string[]> {
  const declares = applications.some((one) => one.deMinimisCents !== null);
  const units = applications.flatMap((one) => [legalUnitOf(one), ...(one.linkedUnits ?? [])]);
  return idsOfUnits(ctx, new Set(units), declares ? sql`true` : isAwarded);
}

/** `countedWith` for each of these applications. The first call reads for all of them. */
export function countedTogether(
  db: Ctx['db'],
  applications: readonly Application[],
  idsSentAhead?: () => Promise<string[]>,
): (one: Application) => Promise<Application[]> {
  const read = async (): Promise<(one: Application) => Application[]> => {
    const linked = await withLinkedUnits({ db }, applications);
    const isComplete = linked.every((one, rank) => one === applications[rank] || !one.linkedUnits?.length);
    const ids = await (idsSentAhead && isComplete ? idsSentAhead() : countedIds({ db }, linked));
    const byUnit = Map.groupBy(await applicationsById({ db }, ids), legalUnitOf);
    const byId = new Map(linked.map((one) => [one.id, one]));
    return (one) => ofUndertaking(byId.get(one.id) ?? one, byUnit);
  };
  let countedFor: ReturnType<typeof read> | undefined;
  return async (one) => {
    countedFor ??= read();
    return (await countedFor)(one);
  };
}

/** Checks no right. */
export async function applicationsOfUnits(
  ctx: Db,
  units: readonly string[],
  where: Expression<boolean> = sql`true`,
  skippedIds: readonly string[] = [],
): Promise<Application[]> {
  const asked = new Set(units.map((one) => (/^\d/.test(one) ? one.slice(0, 9) : one)));
  const skipped = new Set(skippedIds);
  const ids = (await idsOfUnits(ctx, asked, where)).filter((id) => !skipped.has(id));
  const found = await applicationsById(ctx, ids);
  // A correction or an amendment may have moved it to another legal unit.
  return found.filter((one) => asked.has(legalUnitOf(one)));
}

/** The ids that `idsOfUnits` finds for the columns `unit` and `registered`, as an array. */
export function unitApplicationIds(where: Expression<boolean>): Expression<string[]> {
  return sql`case when unit ~ '^[0-9]'
      then array(select id from funding.application where left(siret, 9) = unit and ${where}) end
      || array(select id from funding.application where country is not null and ${where}
        and country || '-' || upper(regexp_replace(registration, '[^A-Za-z0-9]', '', 'g') collate "C") = registered)
      || array(select application_id from funding.application_version where content ->> 'legalUnit' = unit)
      || array(select application_id from funding.amendment
        where coalesce(left(siret, 9), country || '-' || upper(regexp_replace(registration, '[^A-Za-z0-9]', '', 'g') collate "C")) in (unit, registered))`;
}

/** The applications that these legal units submitted, or that a correction or an amendment names them in. */
async function idsOfUnits(
  ctx: Db,
  units: ReadonlySet<string>,
  where: Expression<boolean>,
): Promise<string[]> {
  const keys = [...units].join();
  // By key and without a join, whose plan would be as good as the statistics are fresh.
  const { rows } = await sql<{ id: string }>`
    ${prepared} select unnest(${unitApplicationIds(where)}) as id
    from unnest((select string_to_array(${keys}, ','))) as unit, regexp_replace(unit, '^(?=[0-9])', 'FR-') as registered`.execute(
    ctx.db,
  );
  return rows.map((one) => one.id);
}

const summaryStates = {
  filed: 'filed',
  proposed: 'filed',
  awarded: 'chosen',
  running: 'chosen',
  refused: 'refused',
  cancelled: 'ended',
  closed: 'ended',
  withdrawn: null,
} as const;

export const grantSummaries: SummarySource = async (ctx, ids) => {
  if (!hasArea(ctx, 'funding')) return [];
  const cached = await cachedApplications(ctx);
  const filed =
    cached?.applications.filter((one) => ids.includes(one.organisationId)) ??
    (await readApplications(ctx, () => sql`${holderId} = any (${idArray(ids)})`));
  const drafts = await draftsOf(ctx, ids);
  const calls = drafts.length > 0 ? (cached?.calls ?? (await readCalls(ctx))) : [];
  return [
    ...filed.flatMap((one): ApplicationSummary[] => {
      const { id, organisationId, call } = one;
      const state = summaryStates[stateOf(one)];
      const isCurrent = state === 'filed' || state === 'chosen';
      return state ? [{ id, organisationId, call, state, isCurrent, path: applicationPath(id) }] : [];
    }),
    ...drafts.flatMap(({ id, organisationId, callId }): ApplicationSummary[] => {
      const call = calls.find((one) => one.id === callId && callState(one, ctx.now()) === 'open');
      return call
        ? [
            {
              id,
              organisationId,
              call,
              state: 'draft',
              isCurrent: true,
              path: applyPath(call, organisationId),
            },
          ]
        : [];
    }),
  ];
};

/** The ids of those whose company has another of them, pending or awarded, in the same call. */
export function repeatedApplications(ctx: Db, all: readonly Application[]): Promise<Set<string>> {
  const standing = all.filter((one) => !isImported(one) && (one.decision === null || isAward(one)));
  return ofSameCompany(
    ctx,
    standing.map((one) => ({
      id: one.id,
      organisationId: one.organisationId,
      callId: one.call.id,
      keys: [legalUnitOf(one)],
    })),
  );
}
