// A company can raise a doubt only if it has no town or is large. SQL finds those, and the usual rules judge them.
import { sql } from 'kysely';
import { cachedRows, type Those, thoseActors } from '#register/actors/core/cache.queries.ts';
import { countingOf } from '#register/actors/core/listed.queries.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { listedFor } from '#register/actors/core/visibility.queries.ts';
import { readBracket } from '#register/actors/figures/data/bracket.rules.ts';
import { indicatorTables } from '#register/actors/figures/data/cache.queries.ts';
import { companyKinds } from '#register/actors/figures/data/fact.rules.ts';
import { indicatorType, readFiguresAs } from '#register/actors/figures/data/figures.queries.ts';
import { largeEmployerFrom, type Measurable, measure } from '#register/actors/figures/measure.rules.ts';
import { type MeasuredFigures, measuredFigures } from '#register/actors/figures/measured-figures.rules.ts';
import { perimeterOf } from '#register/actors/places/in-perimeter.rules.ts';
import { countedPerimeter } from '#register/actors/places/local-rows.queries.ts';
import { activeCompanies, doubtAbout } from './rules.ts';

/** The ids of those for which a large headcount was ever entered, even a withdrawn or a confidential one. */
async function withLargeHeadcount(ctx: Reader, those: Those): Promise<Set<string>> {
  const profiles = sql`(${those('a.id')} or ${those('a.survivor_id')}) and ${owned(ctx, 'a')}`;
  const large = sql.lit(largeEmployerFrom);
  const { rows } = await sql<{ words: string | null; ids: string[] }>`
    select words, json_agg(coalesce(survivor_id, id)) as ids from (
      select a.id, a.survivor_id, null as words from register.actor as a join register.company_fact as f on f.actor_id = a.id
      where ${profiles} and f.type = 'headcount' and f.number >= ${large}
      union all
      select a.id, a.survivor_id, f.words from register.actor as a join register.actor_figure as f on f.actor_id = a.id
      join register.indicator as i on i.id = f.indicator_id
      where ${profiles} and ${indicatorType} = 'headcount' and (f.number >= ${large} or f.words is not null)
    ) as one group by words`.execute(ctx.db);
  const isLarge = (words: string | null): boolean =>
    words === null || (readBracket(words)?.low ?? 0) >= largeEmployerFrom;
  return new Set(rows.flatMap(({ words, ids }) => (isLarge(words) ? ids : [])));
}

interface Candidate extends Omit<Measurable, keyof MeasuredFigures> {
  readonly id: string;
}

const noFigures = measuredFigures([]);

async function readDoubted(
  ctx: Reader,
  those: Those,
  day: string,
  codes: readonly string[],
): Promise<{ id: string }[]> {
  const large = await withLargeHeadcount(ctx, those);
  const lacksTown = codes.length > 0 ? sql`commune_code is null` : sql`false`;
  const { rows } = await sql<Candidate>`
    select id, kind, commune_code as "communeCode", country, active_from as "foundedOn", active_until as "closedOn",
      ${countingOf(those)} as counting
    from register.actor where ${listedFor(ctx)} and ${owned(ctx)} and ${those('id')} and kind = any(${companyKinds}::text[])
      and (${lacksTown} or kind = 'large_company' or ${thoseActors(large)('id')})`.execute(ctx.db);
  const ids = rows.filter(({ id, kind }) => kind === 'large_company' || large.has(id)).map(({ id }) => id);
  const figures = await readFiguresAs(ctx, 'public', ids, ({ years }) => measuredFigures(years));
  const candidates = rows.map((row) => Object.assign(row, figures.get(row.id) ?? noFigures));
  const perimeter = perimeterOf(codes);
  return activeCompanies(measure(candidates, perimeter, day), day)
    .filter((line) => doubtAbout(line, perimeter))
    .map(({ organisation }) => ({ id: organisation.id }));
}

const doubted = cachedRows(readDoubted, { reloadOn: indicatorTables, limit: 1, batchSize: 25_000 });

export async function countDoubts(ctx: Reader, day: string): Promise<number> {
  return (await doubted(ctx, day, (await countedPerimeter(ctx)).codes)).length;
}
