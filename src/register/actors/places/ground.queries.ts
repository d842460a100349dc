import { sql } from 'kysely';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { cachedRows, type Those } from '../core/cache.queries.ts';
import { keptUntilAct } from '../core/last-change.queries.ts';
import { byName, communeCounts, listedRows } from '../core/listed.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { listedFor } from '../core/visibility.queries.ts';
import type { Position, Shape } from './contours.rules.ts';
import { communeName, epciOf, perimeterOf } from './epci.rules.ts';
import { communePoint, townNear } from './gazetteer.rules.ts';
import { territoryPerimeter } from './perimeter.queries.ts';
import { viewsOf } from './views.rules.ts';

/** Where contours were read, to be said wherever they are drawn. */
export interface ContourSource {
  readonly source: string;
  readonly licence: string | null;
  readonly published: PartialDate | null;
}

interface PlaceRow {
  readonly code: string;
  readonly contourSet: string;
  readonly lon: number;
  readonly lat: number;
  readonly shape: Shape | null;
  readonly source: string;
  readonly licence: string | null;
  readonly published: PartialDate | null;
}

const inFrench = new Intl.Collator('fr').compare;

/** What no filter changes: the communes on the map, where they are, and how they are framed. */
export const registerGround = keptUntilAct(async (ctx: Reader) => {
  const listed = communeCounts(await listedRows(ctx));
  const perimeter = ctx.territory ? await territoryPerimeter(ctx, ctx.territory.id) : [];
  const declared = new Set(perimeter.flatMap((place) => place.communes));
  const actors = await actorPoints(ctx);
  // An actor with a point and no commune still has to be within a frame. One look-up for every few kilometres.
  const cells = new Map(
    actors
      .filter((one) => one.commune === null)
      .map(({ centre }) => [centre.map((part) => Math.round(part * 30)).join(), centre]),
  );
  const around = [...cells.values()].flatMap((centre) => townNear(centre)?.code ?? []);
  const codes = [
    ...new Set([...perimeterOf([...listed.keys(), ...around].filter((code) => code !== null)), ...declared]),
  ];
  const places = await placesOf(ctx, codes);
  const communes = codes
    .map((code) => {
      const place = places.get(code);
      const point = place
        ? { centre: [place.lon, place.lat] as const, approximate: false }
        : communePoint(code);
      return {
        code,
        name: communeName(code) ?? listed.get(code)?.name ?? code,
        epci: epciOf(code),
        centre: point?.centre ?? null,
        approximate: point?.approximate ?? false,
        imported: place !== undefined,
        shape: place?.shape ?? null,
        contourSet: place?.contourSet,
        listed: listed.get(code)?.count ?? 0,
        inPerimeter: declared.has(code),
      };
    })
    .sort((a, b) => inFrench(a.name, b.name) || inFrench(a.code, b.code));
  const placed = communes.flatMap((one) => (one.centre === null ? [] : [{ ...one, centre: one.centre }]));
  return { communes, sources: sourcesOf([...places.values()]), views: viewsOf(placed), actors };
});

/** An actor whose own position is known. */
export interface ActorPoint {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  readonly sortName: string;
  readonly commune: string | null;
  readonly centre: Position;
  /** Found from its address, rather than typed or imported. */
  readonly geocoded: boolean;
}

const actorPoints = cachedRows(readPoints, { compare: byName });

/** A typed or imported position comes before a geocoded one. */
async function readPoints(ctx: Reader, those: Those): Promise<ActorPoint[]> {
  const { rows } = await sql<ActorPoint>`
    select a.id, a.slug, a.name, a.sort_name as "sortName", a.commune_code as commune, jsonb_build_array(p.longitude, p.latitude) as centre, p.geocoded
    from register.actor as a join (
      select distinct on (actor_id) * from (
        select actor_id, longitude, latitude, false as geocoded from register.actor_position
        union all select actor_id, longitude, latitude, true from register.geocoding
      ) as known where ${those('actor_id')} order by actor_id, geocoded
    ) as p on p.actor_id = a.id
    where ${listedFor(ctx, 'a')} and ${owned(ctx, 'a')} and ${those('a.id')}`.execute(ctx.db);
  return rows;
}

/** Where communes are: a contour before a point, then what was imported last. */
async function placesOf(ctx: Reader, codes: readonly string[]): Promise<ReadonlyMap<string, PlaceRow>> {
  const { rows } = await sql<PlaceRow>`
    select distinct on (c.commune_code) c.commune_code as code, s.id as "contourSet", c.lon, c.lat, c.shape, s.source, s.licence, s.published
    from register.contour as c join register.contour_set as s on s.id = c.set_id
    where c.commune_code = any(${codes}::text[]) and (s.territory_id is null or ${owned(ctx, 's')})
    order by c.commune_code, (c.shape is null), s.imported_at desc, s.id desc`.execute(ctx.db);
  return new Map(rows.map((row) => [row.code, row]));
}

function sourcesOf(places: readonly PlaceRow[]): ContourSource[] {
  const bySaid = new Map(
    places.map(({ source, licence, published }) => [
      `${source} ${licence} ${published}`,
      { source, licence, published },
    ]),
  );
  return [...bySaid.values()];
}

/** Whether the territory has switched the online map services on. */
export async function isMapOnline(ctx: Reader): Promise<boolean> {
  const { rows } = await sql`select from register.map_setting where online and ${owned(ctx)}`.execute(ctx.db);
  return rows.length > 0;
}
