// After an edit that changes nothing which is measured, nothing here queries the database or counts again.
import { sql } from 'kysely';
import { memoize } from '#kit/base/memoize.ts';
import { shareValues } from '#kit/cache/share-values.ts';
import {
  cachedByActor,
  cachedRows,
  keptDuringEdits,
  type Those,
  thoseActors,
  thoseInBatches,
} from '#register/actors/core/cache.queries.ts';
import { linkTables } from '#register/actors/core/changes.queries.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { publicReader } from '#register/actors/core/visibility.queries.ts';
import { type FiguresRow, publicFigureRows } from '#register/actors/figures/data/cache.queries.ts';
import { measuredActors } from '#register/actors/figures/measure.queries.ts';
import type { MeasuredActor } from '#register/actors/figures/measured-figures.rules.ts';
import { type ActorFilters, countFilters, everyActor } from '#register/actors/model/filters.rules.ts';
import { withoutLocal } from '#register/actors/model/local-filter.rules.ts';
import { townSide } from '#register/actors/places/in-perimeter.rules.ts';
import { countedPerimeter } from '#register/actors/places/local-rows.queries.ts';
import { type CompanyLink, type Observatory, observe, type UnrecordedOutcomes, usualSince } from './rules.ts';
import { unrecordedOutcomes } from './unrecorded.queries.ts';

async function readLinks(ctx: Reader, those: Those): Promise<readonly CompanyLink[]> {
  const { rows } = await sql<CompanyLink>`
    select from_id as "fromId", to_id as "toId", type, from_date as "fromDate", until_date as "untilDate"
    from register.standing_relation as r
    where type in ('spun_off_from', 'incubated_by', 'accelerated_by', 'partner_of', 'subsidiary_of') and ${those('from_id')}
      and (select ${owned(ctx)} from register.actor where id = r.from_id)`.execute(ctx.db);
  return shareValues(rows);
}

/** Whatever the state and the visibility of their ends, so that no edit of an actor changes them. */
const companyLinks = cachedByActor({
  load: async (ctx): Promise<readonly CompanyLink[]> => {
    const batches: (readonly CompanyLink[])[] = [];
    for await (const those of thoseInBatches(ctx)) batches.push(await readLinks(ctx, those));
    return batches.flat();
  },
  update: async (links, changed, ctx) => {
    if (!changed.tables.some((table) => linkTables.includes(table))) return links;
    return links
      .filter(({ fromId }) => !changed.has(fromId))
      .concat(await readLinks(ctx, thoseActors(changed)));
  },
});

interface FormerTown {
  readonly id: string;
  readonly communeCode: string;
}

const endedSites = keptDuringEdits(async (ctx): Promise<FormerTown[]> => {
  const { rows } = await sql<FormerTown>`select s.actor_id as id, s.commune_code as "communeCode"
    from register.standing_site as s join register.actor as a on a.id = s.actor_id
    where s.until_date is not null and s.commune_code is not null and ${owned(ctx, 'a')}`.execute(ctx.db);
  return rows;
});

/** An actor's first town, where it was replaced by another. One that only competes with another source's is no move. */
const replacedTowns = cachedRows(async (ctx: Reader, those: Those): Promise<FormerTown[]> => {
  const { rows } = await sql<FormerTown>`select v.actor_id as id, v.code as "communeCode" from (
      select distinct on (actor_id) id, actor_id, content ->> 'code' as code from register.field_value
      where field = 'commune' and ${those('actor_id')}
        and (import_id is null or import_id not in (select id from register.import where state = 'undone'))
      order by actor_id, rank) as v
    join lateral (select * from register.actor where id = v.actor_id limit 1) as a on ${owned(ctx, 'a')}
    where v.code <> coalesce(a.commune_code, '') and coalesce(
      (select true from register.value_withdrawal where value_id = v.id),
      (select true from register.field_value where actor_id = a.id and field in ('commune', 'country') and import_id is null limit 1))`.execute(
    ctx.db,
  );
  return rows;
});

const factsById = memoize((rows: readonly FiguresRow[]) => new Map(rows.map((row) => [row.id, row.facts])));

const lastResult = memoize(
  (_actors: readonly MeasuredActor[]): { inputs?: unknown[]; value?: Observatory } => ({}),
);

/** A few companies are judged with the whole directory, or the answer would show what a private column says of them. */
async function unrecordedFor(
  ctx: Reader,
  day: string,
  isFiltered: boolean,
  since: number,
): Promise<UnrecordedOutcomes> {
  const found = await unrecordedOutcomes(ctx);
  const { places, ...inTerritory } = ctx;
  const isPart = isFiltered || Boolean(places) || since > usualSince(day);
  if (!isPart || found.ids.length === 0) return found;
  const whole = await readObservatory(inTerritory, day, { since: Math.min(since, usualSince(day)) });
  return { ids: [], unlisted: found.unlisted, isWholeLacking: whole.lacksOutcomes };
}

/** It counts public organisations, links and figures only. */
export async function readObservatory(
  reader: Reader,
  day: string,
  {
    filters = everyActor,
    since = usualSince(day),
  }: { readonly filters?: ActorFilters; readonly since?: number | undefined } = {},
): Promise<Observatory> {
  const ctx = publicReader(reader);
  const others = withoutLocal(filters);
  const [directory, perimeter, links, sites, unrecorded] = await Promise.all([
    measuredActors(ctx),
    countedPerimeter(ctx),
    companyLinks(ctx),
    endedSites(ctx),
    unrecordedFor(ctx, day, countFilters(others) > 0, since),
  ]);
  const organisations = countFilters(others) === 0 ? directory : await measuredActors(ctx, others);
  const inputs = [directory, perimeter, links, sites, day, since, JSON.stringify(unrecorded)];
  const last = lastResult(organisations);
  if (last.value && inputs.every((input, at) => input === last.inputs?.[at])) return last.value;
  const mayHaveLeft = organisations.some((one) => townSide(one, perimeter) === 'outside');
  const towns = mayHaveLeft ? [...sites, ...(await replacedTowns(ctx))] : [];
  const onceHere = new Set(towns.filter((one) => townSide(one, perimeter) === 'inside').map(({ id }) => id));
  const facts = factsById(await publicFigureRows(ctx));
  const value = observe({
    organisations,
    directory,
    links,
    facts,
    onceHere,
    unrecorded,
    perimeter,
    day,
    since,
  });
  Object.assign(last, { inputs, value });
  return value;
}
