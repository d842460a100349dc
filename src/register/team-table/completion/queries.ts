import { sql } from 'kysely';
import { countryName } from '#kit/base/countries.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { standingValues } from '#register/actors/actors/values.queries.ts';
import { selectableAmong } from '#register/actors/company-facts/facts.queries.ts';
import { isClosedOn } from '#register/actors/core/closure.rules.ts';
import { isAbroad } from '#register/actors/core/country.rules.ts';
import { type ListedRow, listedRows } from '#register/actors/core/listed.queries.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { listedFor } from '#register/actors/core/visibility.queries.ts';
import type { Layer } from '#register/actors/core/vocabulary.rules.ts';
import { companyKinds } from '#register/actors/figures/data/fact.rules.ts';
import { factText } from '#register/actors/figures/data/fact-text.rules.ts';
import { latestHeadcount } from '#register/actors/figures/data/latest-headcount.rules.ts';
import { isStale, latestOf } from '#register/actors/figures/data/summary.rules.ts';
import { actorLogos } from '#register/actors/logos/queries.ts';
import type { StoredLogo } from '#register/actors/logos/rules.ts';
import { type FieldValue, isDenial } from '#register/actors/model/actor-fields.rules.ts';
import { type CountedPerimeter, townSide } from '#register/actors/places/in-perimeter.rules.ts';
import { countedPerimeter } from '#register/actors/places/local-rows.queries.ts';
import { companyAddressees } from '#register/community/companies/people.queries.ts';
import { championSlugs, leadingFirst } from '#register/observatory/charts/landscape.queries.ts';
import { layerProposals } from '#register/observatory/settings/layers.queries.ts';
import type { Presentation } from './rules.ts';

/** The territory's public organisations among these, by name. */
export async function readPresentations(ctx: Reader, slugs: readonly string[]): Promise<Presentation[]> {
  const { rows } = await sql<Omit<Presentation, 'hasLogo' | 'addressCount'>>`
    select id, slug, name, summary_fr as french, summary_en as english, translated_hash is not null as "isOutdated", website, layer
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

export interface Organisation extends Presentation {
  readonly logo: StoredLogo | undefined;
  readonly isChampion: boolean;
  /** Undefined where a person or a list gave its layer. */
  readonly proposal: Layer | null | undefined;
  /** It is a company whose headcount, even a confidential one, is unknown or old. */
  readonly lacksHeadcount: boolean;
  readonly lacksFunds: boolean;
  readonly headcount: Said | null;
  readonly raisedCents: bigint | null;
}

/** The public companies that are open, in the order in which they matter. */
export async function leadingCompanies(ctx: Ctx, today: string): Promise<ListedRow[]> {
  const rows = (await listedRows(ctx)).filter(
    (row) => isCompany(row.kind) && !isClosedOn(row.activeUntil, today),
  );
  return leadingFirst(ctx, rows, await championSlugs(ctx), today);
}

function isCompany(kind: string): boolean {
  return companyKinds.some((one) => one === kind);
}

/** In the order of `slugs`. */
export async function readOrganisations(
  ctx: Ctx,
  slugs: readonly string[],
  today: string,
): Promise<Organisation[]> {
  const [logos, champions, proposals] = [
    await actorLogos(ctx, slugs),
    await championSlugs(ctx),
    await layerProposals(ctx),
  ];
  const facts = new Map((await selectableAmong(ctx, slugs)).map((one) => [one.id, one.facts]));
  const presentations = (await readPresentations(ctx, slugs)).sort(
    (a, b) => slugs.indexOf(a.slug) - slugs.indexOf(b.slug),
  );
  return presentations.map((one) => {
    const own = facts.get(one.id);
    const latest = own ? latestHeadcount(own, today) : null;
    const { headcount, raised } = own ? latestOf(own) : { headcount: null, raised: null };
    const people = (lang: Lang): string =>
      headcount ? `${factText(headcount, lang)} (${headcount.date.slice(0, 4)})` : '';
    return {
      ...one,
      logo: logos.get(one.slug),
      isChampion: champions.includes(one.slug),
      proposal: proposals.get(one.id),
      lacksHeadcount: own !== undefined && (latest === null || isStale(latest, today)),
      lacksFunds: own !== undefined && own.round.length === 0,
      headcount: headcount ? { fr: people('fr'), en: people('en') } : null,
      raisedCents: raised?.euroCents ?? null,
    };
  });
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
