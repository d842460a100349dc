import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { isId, newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { listedActor } from '../actors/lookup.queries.ts';
import { holdValues } from '../actors/values.queries.ts';
import type { Mark } from '../core/actor.rules.ts';
import { figurePermissions } from '../core/permissions.ts';
import { noFacts } from '../figures/data/count-once.rules.ts';
import type { FactContent } from '../figures/data/fact.rules.ts';
import { allReports, type FactReport, type FactType, isYearly } from '../figures/data/fact.rules.ts';
import { beyondTotalOf, totalToCompare } from '../figures/data/summary.rules.ts';
import { fullSource, type GivenFigureSource } from '../figures/forms.rules.ts';
import { recordDecided } from '../publishing/choices.actions.ts';
import { decideNew, hideOtherReports } from '../publishing/figures.actions.ts';
import { type Asked, aboutFact } from '../publishing/rules.ts';
import { storeSource } from '../sources/actions.ts';
import { orTeamSource, type SourceFault, sourceFaults, sourceOf } from '../sources/rules.ts';
import { factSources, isFactOf, teamFacts, withListedParties } from './facts.queries.ts';
import {
  type FactFault,
  factAsGiven,
  type GivenFact,
  readFact,
  typedIn,
  withVisibility,
} from './read-fact.rules.ts';

export interface NewFact {
  readonly id: string;
  readonly actorId: string;
  readonly content: FactContent;
  readonly replaces: string | null;
  /** By default, the team hides it if its content says so. */
  readonly asked?: Asked;
  readonly sourceId: string;
  readonly mark: Mark;
  readonly readOn: string;
}

export interface FactsOrigin {
  readonly importId: string | null;
  readonly mandateId: string | null;
  readonly at: Date;
}

/** JSON with amounts as texts. */
export function factsJson(value: unknown): string {
  return JSON.stringify(value, (_, one: unknown) => (typeof one === 'bigint' ? String(one) : one));
}

const batchSize = 2_000;

/** A fact is stored as confidential if the team or its company keeps such figures so. */
export async function storeFacts(tx: Tx, facts: readonly NewFact[], origin: FactsOrigin): Promise<void> {
  for (let from = 0; from < facts.length; from += batchSize) {
    const batch = facts.slice(from, from + batchSize);
    const values = batch.map(({ id, actorId, replaces, content, asked }) => ({
      id,
      actorId,
      replaces,
      about: aboutFact(content),
      asked: asked ?? (content.confidential ? 'team' : null),
    }));
    const decided = await decideNew(tx, values, origin.importId);
    const hidden = new Set(decided.filter((one) => !one.isPublic).map((one) => one.id));
    const rows = factsJson(
      batch.map(({ content, ...fact }, place) => ({
        ...fact,
        ...content,
        confidential: hidden.has(fact.id),
        place,
      })),
    );
    await sql`insert into register.company_fact (id, actor_id, type, date, until, kind, cents, currency, euro_cents, number, country,
        city, separate, confidential, note, source_id, mark, read_on, replaces, import_id, mandate_id, entered_at, beyond_total)
      select id, "actorId", type, date, until, kind, cents, currency, "euroCents", number, country, city, separate, confidential, note,
        "sourceId", mark, "readOn", replaces, ${origin.importId}::uuid, ${origin.mandateId}::uuid, ${origin.at}::timestamptz,
        coalesce("beyondTotal", (select was.beyond_total from register.company_fact as was where was.id = one.replaces))
      from jsonb_to_recordset(${rows}::jsonb) as one (id uuid, "actorId" uuid, type text, date text, until text, kind text,
        cents bigint, currency text, "euroCents" bigint, number integer, country text, city text, separate boolean,
        confidential boolean, note text, "sourceId" uuid, mark text, "readOn" date, replaces uuid, place integer, "beyondTotal" bigint)
      order by place`.execute(tx);
    await recordDecided(tx, decided, origin);
    const parties = batch.flatMap(({ id, content }) =>
      content.parties.map((one, position) => ({ id, position, ...one })),
    );
    if (parties.length === 0) continue;
    await sql`insert into register.company_fact_party (fact_id, position, name, actor_id)
      select one.id, one.position, one.name, (select a.id from register.actor as a where a.slug = one.slug)
      from jsonb_to_recordset(${JSON.stringify(parties)}::jsonb) as one (id uuid, position integer, name text, slug text)`.execute(
      tx,
    );
  }
}

/** Violates `company_fact_withdrawn_once` if one is withdrawn already. */
export async function storeWithdrawals(
  tx: Tx,
  ids: readonly string[],
  mandateId: string,
  at: Date,
): Promise<void> {
  await sql`insert into register.company_fact_withdrawal (fact_id, at, mandate_id)
    select id, ${at}::timestamptz, ${mandateId}::uuid from unnest(${ids}::uuid[]) as id`.execute(tx);
}

export interface FactDraft {
  readonly slug: string;
  readonly type: FactType;
  readonly given: GivenFact;
  readonly lang?: Lang | undefined;
  readonly source: GivenFigureSource;
  /** The fact that this one corrects, or empty. */
  readonly replaces: string;
  /** A program said `confidential: false` itself, which comes before the team's earlier choice. */
  readonly isAskedPublic?: boolean;
  /** A form's answer on the stated total of a round's year. A program's round waits in the team's list instead. */
  readonly inTotal?: string;
  readonly once: string;
}

type EnterRefusal =
  | FactFault
  | SourceFault
  | { readonly field: 'inTotal'; readonly code: 'IN_TOTAL_UNSAID' }
  | { readonly field: null; readonly code: 'ALREADY_DONE' | 'CHANGED_SINCE' };

/** Adds a fact, or replaces a wrong one. The journal is public, so its row names neither the company nor the value. */
export async function enterFact(
  ctx: Ctx,
  viewer: Viewer,
  draft: FactDraft,
): Promise<Result<string, EnterRefusal>> {
  const mandateId = found(viewer.acting).id;
  const at = ctx.now();
  const actor = found(await listedActor(ctx.db, draft.slug));
  const replaces = draft.replaces || null;
  if (replaces !== null && !(await isFactOf(ctx.db, replaces, actor.id))) throw new Stop('NOT_FOUND');
  const known = await factSources(ctx, actor.id);
  const team = found(viewer.acting).organisationName;
  const source = orTeamSource(fullSource(draft.source, known), team, civilDay(at));
  const facts = replaces === null && draft.inTotal === undefined ? noFacts : await teamFacts(ctx, draft.slug);
  const before = allReports(facts).find((one) => one.id === replaces);
  const given = withVisibility(draft.type, draft.given, before);
  const read = readFact(draft.type, given, civilDay(at), typedIn(draft.lang));
  const faults = [...(read.ok ? [] : read.refusals), ...sourceFaults(source, civilDay(at))];
  if (!read.ok || faults.length > 0) return refuse(...faults);
  const total = draft.inTotal === undefined ? null : totalToCompare(facts, read.value);
  const beyondTotal = total && beyondTotalOf(draft.inTotal, total);
  if (total !== null && beyondTotal === null) return refuse({ field: 'inTotal', code: 'IN_TOTAL_UNSAID' });
  const content = { ...(await withListedParties(ctx, read.value)), beyondTotal };
  const id = newId(at);
  const importId = before ? importOfSameFact(before, content) : null;
  return runAction<string, EnterRefusal>(ctx, {
    allowed: those(figurePermissions, 'figure.enter'),
    once: draft.once,
    events: {
      event: replaces === null ? 'company_fact.entered' : 'company_fact.corrected',
      subject: `register/company-fact/${id}`,
      data: { replaces },
    },
    work: async (tx) => {
      await holdValues(tx);
      if (replaces !== null) await storeWithdrawals(tx, [replaces], mandateId, at);
      const { mark, readOn } = sourceOf(source);
      const stored = known.find((one) => one.slug === draft.source.known);
      const sourceId = stored?.id ?? (await storeSource(tx, sourceOf(source), at));
      const fact = { id, actorId: actor.id, content, sourceId, mark, readOn, replaces };
      if (replaces === null && (await repeatsLastFigure(tx, fact)))
        return refuse({ field: null, code: 'ALREADY_DONE' });
      const asked = (replaces !== null || draft.isAskedPublic) && !content.confidential ? 'public' : null;
      await storeFacts(tx, [{ ...fact, asked }], { importId, mandateId, at });
      if (content.confidential) await hideOtherReports(tx, fact, { mandateId, at });
      return ok(id);
    },
    constraints: {
      company_fact_withdrawn_once: { field: null, code: 'CHANGED_SINCE' },
    },
  });
}

/** A correction that only hides or publishes a fact, or answers on its total, leaves it to its import, whose next version and undo then find it. */
function importOfSameFact(before: FactReport, content: FactContent): string | null {
  const isAnswer = (content.beyondTotal ?? before.beyondTotal) !== before.beyondTotal;
  if (before.confidential === content.confidential && !isAnswer) return null;
  const text = (fact: FactContent): string => JSON.stringify(factAsGiven({ ...fact, confidential: false }));
  return text(before) === text(content) ? (before.importId ?? null) : null;
}

/** Whether the company's latest figure of that type and date says the same, from the same source. A copy would outlive a correction. */
async function repeatsLastFigure(tx: Tx, { actorId, content, sourceId, mark }: NewFact): Promise<boolean> {
  if (!isYearly(content.type)) return false;
  const { cents, currency, euroCents, number, confidential, note } = content;
  const { rows } = await sql<{ same: boolean }>`
    select (cents, currency, euro_cents, number, confidential, note, source_id, mark) is not distinct from
      (${cents}::bigint, ${currency}::text, ${euroCents}::bigint, ${number}::integer, ${confidential}::boolean, ${note}::text,
        ${sourceId}::uuid, ${mark}::text) as same
    from register.company_fact as f where actor_id = ${actorId} and type = ${content.type} and date = ${content.date}
      and not exists (select from register.company_fact_withdrawal where fact_id = f.id)
    order by rank desc limit 1`.execute(tx);
  return rows[0]?.same ?? false;
}

/** What the fact had replaced does not come back: it may have been replaced to make it confidential. */
export async function withdrawFact(
  ctx: Ctx,
  viewer: Viewer,
  { slug, id }: { readonly slug: string; readonly id: string },
): Promise<Result<null, 'ALREADY_DONE'>> {
  const mandateId = found(viewer.acting).id;
  const actor = found(await listedActor(ctx.db, slug));
  if (!isId(id) || !(await isFactOf(ctx.db, id, actor.id))) throw new Stop('NOT_FOUND');
  return runAction<null, 'ALREADY_DONE'>(ctx, {
    allowed: those(figurePermissions, 'figure.enter'),
    once: null,
    events: { event: 'company_fact.withdrawn', subject: `register/company-fact/${id}` },
    work: async (tx) => {
      await storeWithdrawals(tx, [id], mandateId, ctx.now());
      return ok(null);
    },
    constraints: { company_fact_withdrawn_once: 'ALREADY_DONE' },
  });
}
