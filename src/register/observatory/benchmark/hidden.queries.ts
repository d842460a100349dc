// Which sums of a list hold an amount that is not public. Such a sum is withheld whole: published without the amount, it would give it away.
import { sql } from 'kysely';
import type { KnownActor } from '#register/actors/actors/known-actor.rules.ts';
import { knownActors } from '#register/actors/actors/lookup.queries.ts';
import { thoseActors } from '#register/actors/core/cache.queries.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { readFigures } from '#register/actors/figures/data/figures.queries.ts';
import { type ActorFigures, raisedToDate } from '#register/actors/figures/data/figures.rules.ts';
import { type ListCounts, type ListedAmount, toDate } from './counts.rules.ts';
import { companyKeys, mayBeAmountOf } from './hidden.rules.ts';

/** An amount of a list's sums whose row the import took for an organisation of the directory, perhaps under another name. */
export interface CitedAmount extends Pick<ListedAmount, 'period' | 'cents'> {
  readonly actor: string;
}

/** `unlisted`: it is team-only, archived or gone at its own request. Otherwise, some of its funds are confidential, or were withdrawn. */
type Hiding = 'unlisted' | 'confidential' | 'withdrawn';

interface HidingActor extends KnownActor {
  readonly hiding: Hiding;
}

/** The undo of an import hides nothing. */
export async function hidingActors(ctx: Reader): Promise<HidingActor[]> {
  const { rows } = await sql<{ id: string; hiding: Hiding }>`
    with funds as not materialized (
      select f.id, f.actor_id from register.actor_figure as f
      join register.indicator as i on i.id = f.indicator_id where i.topic = 'funding'),
    confidential as (
      select register.survivor(actor_id) as id from (
        select actor_id from register.figure_choice
          where confidential and subject !~ '^(accounts|headcount|turnover|others)'
        union select actor_id from register.company_fact where confidential and type = 'round'
        union select v.actor_id from register.figure_visibility as v join funds on funds.id = v.figure_id
          where v.confidential) as one),
    withdrawn as (
      select register.survivor(actor_id) as id from (
        select actor_id from register.figure_withdrawal as w join funds on funds.id = w.figure_id where w.import_id is null
        union select f.actor_id from register.company_fact_withdrawal as w
          join register.company_fact as f on f.id = w.fact_id
          left join register.company_fact_import as i on i.id = f.import_id
          where f.type = 'round' and w.import_id is null and i.state is distinct from 'undone') as one)
    select * from (
      select a.id, case
        when (a.visibility = 'team' and a.state = 'listed') or a.archive_reason is not null
          or a.id in (select actor_id from register.actor_left) then 'unlisted'
        when a.id in (select id from confidential) then 'confidential'
        when a.id in (select id from withdrawn) then 'withdrawn' end as hiding
      from register.actor as a where ${owned(ctx, 'a')} and a.state <> 'merged') as a
    where hiding is not null`.execute(ctx.db);
  if (rows.length === 0) return [];
  const hidings = new Map(rows.map(({ id, hiding }) => [id, hiding]));
  const actors = await knownActors(ctx, thoseActors([...hidings.keys()]));
  return actors.map((one) => ({ ...one, hiding: hidings.get(one.id) ?? 'unlisted' }));
}

/** An amount that was withdrawn and entered again is a correction. */
function showsAny(figures: ActorFigures | undefined, { period }: CitedAmount): boolean {
  if (period === toDate) return figures?.facts[raisedToDate] !== undefined;
  return (figures?.facts.round ?? []).some(({ date, euroCents }) => date.startsWith(period) && euroCents);
}

function shows(figures: ActorFigures | undefined, { period, cents }: CitedAmount): boolean {
  const total = figures?.facts[raisedToDate]?.content;
  if (period === toDate) return total?.is === 'money' && Number(total.cents) === cents;
  const rounds = (figures?.facts.round ?? []).filter(({ date }) => date.startsWith(period));
  const reports = rounds.flatMap((fact) => [fact.stated ?? fact, ...fact.repeats]);
  const sum = rounds.reduce((all, { euroCents }) => all + Number(euroCents), 0);
  return sum === cents || reports.some(({ euroCents }) => Number(euroCents) === cents);
}

/** The amounts of these actors, by the import's own match or by their names and SIREN. */
async function amountsOf(ctx: Reader, id: string, actors: readonly HidingActor[]): Promise<CitedAmount[]> {
  const bearers = new Map<string, HidingActor[]>();
  for (const actor of actors) for (const key of companyKeys(actor)) bearers.getOrInsert(key, []).push(actor);
  const { rows } = await sql<ListedAmount & { actor: string | null }>`
    with one as (
      select one.* from register.benchmark as b,
        jsonb_to_recordset(b.amounts) as one (actor uuid, keys text[], departments text[], period text, cents float8)
      where b.id = ${id}::uuid)
    select register.survivor(actor) as actor, keys, departments, period, cents from one
      where actor is not null and register.survivor(actor) in (select unnest(${actors.map((one) => one.id)}::uuid[]))
    union all select one.* from one, unnest(keys) as key
      where key in (select unnest(${[...bearers.keys()]}::text[]))`.execute(ctx.db);
  return rows.flatMap((amount) => {
    if (amount.actor !== null) return { ...amount, actor: amount.actor };
    const named = amount.keys.flatMap((key) => bearers.get(key) ?? []);
    return named.filter((one) => mayBeAmountOf(amount, one)).map((one) => ({ ...amount, actor: one.id }));
  });
}

/** The periods whose sums hold an amount that its company's public page does not show. */
export async function hiddenPeriods(
  ctx: Reader,
  { id, counts }: { readonly id: string; readonly counts: ListCounts },
  actors: readonly HidingActor[],
): Promise<string[]> {
  if (actors.length === 0) return [];
  const amounts = await amountsOf(ctx, id, actors);
  const hidings = new Map(actors.map(({ id, hiding }) => [id, hiding]));
  const ids = [...new Set(amounts.map(({ actor }) => actor))];
  const figures = ids.length > 0 ? await readFigures(ctx, 'public', ids) : null;
  const hidden = amounts.filter((one) => {
    const hiding = hidings.get(one.actor);
    return (
      hiding === 'unlisted' || !(hiding === 'withdrawn' ? showsAny : shows)(figures?.get(one.actor), one)
    );
  });
  // Counts that were stored without their companies' keys may hold the amount of any company of a commune.
  const unknown = counts.spread
    ? []
    : actors.filter((one) => one.hiding !== 'withdrawn' && !one.isNotCompany && !ids.includes(one.id));
  const possible = unknown.flatMap(({ communeCode }) =>
    Object.keys(counts.communes[communeCode ?? '']?.raised ?? {}),
  );
  return [...new Set([...hidden.map(({ period }) => period), ...possible])];
}
