import { sql } from 'kysely';
import { countryName } from '#kit/base/countries.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { standingValues } from '../actors/values.queries.ts';
import { companyAddressees } from '../companies/people.queries.ts';
import { selectableAmong } from '../company-facts/facts.queries.ts';
import { isAbroad } from '../core/country.rules.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { listedFor } from '../core/visibility.queries.ts';
import { latestHeadcount } from '../figure-data/latest-headcount.rules.ts';
import { isStale } from '../figure-data/summary.rules.ts';
import { actorLogos } from '../logos/queries.ts';
import { type FieldValue, isDenial } from '../model/actor-fields.rules.ts';
import { type CountedPerimeter, townSide } from '../places/in-perimeter.rules.ts';
import { countedPerimeter } from '../places/local-rows.queries.ts';
import type { Presentation } from './rules.ts';

/** The territory's public organisations among these, by name. */
export async function readPresentations(ctx: Reader, slugs: readonly string[]): Promise<Presentation[]> {
  const { rows } = await sql<Omit<Presentation, 'hasLogo' | 'addressCount'>>`
    select id, slug, name, summary_fr as french, summary_en as english, translated_hash is not null as "isOutdated", website
    from register.actor where slug = any(${slugs}::text[]) and ${listedFor({ db: ctx.db })} and ${owned(ctx)}
    order by sort_name, rank`.execute(ctx.db);
  const logos = await actorLogos(ctx, slugs);
  const addressees = await companyAddressees(
    ctx,
    rows.map((row) => row.id),
    'general',
  );
  return rows.map((row) => ({
    ...row,
    hasLogo: logos.has(row.slug),
    addressCount: addressees.get(row.id)?.length ?? 0,
  }));
}

/** The ids of the companies among these whose headcount, even a confidential one, is unknown or old. */
export async function lackingHeadcount(
  ctx: Reader,
  slugs: readonly string[],
  today: string,
): Promise<Set<string>> {
  const companies = await selectableAmong(ctx, slugs);
  const lacking = companies.filter((one) => {
    const latest = latestHeadcount(one.facts, today);
    return latest === null || isStale(latest, today);
  });
  return new Set(lacking.map((one) => one.id));
}

export interface OtherPlace {
  readonly field: 'commune' | 'country';
  readonly name: string;
}

/** Without a perimeter, towns are doubtful when the sources disagree. */
function placesOutside(values: readonly FieldValue[], perimeter: CountedPerimeter, lang: Lang): OtherPlace[] {
  const towns = new Map<string, string>();
  const countries = new Set<string>();
  for (const { field, content } of values) {
    if (isDenial(content)) continue;
    if (typeof content !== 'string') towns.set(content.code, content.name);
    else if (field === 'country' && isAbroad(content) && !perimeter.codes.includes(content))
      countries.add(content);
  }
  const isDoubtful = (communeCode: string): boolean =>
    perimeter.codes.length === 0 ? towns.size > 1 : townSide({ communeCode }, perimeter) === 'outside';
  return [
    ...[...towns]
      .filter(([code]) => isDoubtful(code))
      .map(([, name]): OtherPlace => ({ field: 'commune', name })),
    ...[...countries].map((code): OtherPlace => ({ field: 'country', name: countryName(code, lang) })),
  ];
}

/** By id, where a source puts each of these organisations outside the territory, until the team chooses among the sources. */
export async function otherPlaces(
  ctx: Reader,
  ids: readonly string[],
  lang: Lang,
): Promise<Map<string, OtherPlace[]>> {
  const perimeter = await countedPerimeter(ctx);
  const places = new Map<string, OtherPlace[]>();
  for (const [id, { values, choices }] of await standingValues(ctx.db, ids))
    places.set(
      id,
      placesOutside(values, perimeter, lang).filter(({ field }) => !choices.has(field)),
    );
  return places;
}
