import type { VNode } from 'preact';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { placeText } from '#register/actors/core/country.rules.ts';
import { everyActor } from '#register/actors/model/filters.rules.ts';
import { localActors } from '#register/actors/model/local-filter.rules.ts';
import { gazetteerCredit } from '#register/actors/places/gazetteer.rules.ts';
import { townSide } from '#register/actors/places/in-perimeter.rules.ts';
import { countedPerimeter } from '#register/actors/places/local-rows.queries.ts';
import { outlinesCredit } from '#register/actors/places/outlines.rules.ts';
import type { MapView } from '#register/actors/places/views.rules.ts';
import { abroadSketch, cityAddress, isMostlyAbroad } from './abroad.component.tsx';
import { mapSketch } from './map.component.tsx';
import { type CommuneMap, communeMap } from './map.queries.ts';

const townsShown = 7;

/** The main view of the map, beside the towns that have the most organisations. Null when no town can be placed. */
export async function mapOverview({ ctx, lang, href }: Visit): Promise<VNode | null> {
  const [local, perimeter] = await Promise.all([communeMap(ctx, localActors), countedPerimeter(ctx)]);
  // A company that counts for its local site has the town of its head office.
  const communes = local.communes.map((one) =>
    townSide({ communeCode: one.code }, perimeter) === 'inside' ? one : { ...one, count: 0 },
  );
  const whole = { ...local, communes };
  const map = { ...whole, views: mainView(whole), actors: [] };
  const world = isMostlyAbroad(whole) ? abroadSketch(whole, lang) : null;
  const sketch = world ?? mapSketch({ map, filters: everyActor, lang, href });
  if (!sketch) return null;
  const places = world
    ? map.cities.map((one) => ({
        name: placeText(one, lang),
        count: one.count,
        path: cityAddress(one, everyActor, lang),
      }))
    : map.communes.map(({ code, name, count }) => ({ name, count, path: `/acteurs?commune=${code}` }));
  const towns = places
    .filter((one) => one.count > 0)
    .sort((a, b) => b.count - a.count)
    .slice(0, townsShown);
  const credits = [...map.sources.map((one) => one.source), gazetteerCredit, outlinesCredit];
  return (
    <div class="map-overview">
      <div>
        <div class="picture-frame">
          {sketch.node}
          {sketch.narrow}
        </div>
        <p class="map-credits">{credits.join(', ')}</p>
      </div>
      {towns.length > 0 && (
        <ol class="map-towns">
          {towns.map(({ path, name, count }) => (
            <li key={path}>
              <a href={href(path)}>
                {name} <strong>{formatNumber(count, lang)}</strong>
              </a>
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}

/** The territory's own view. Without a perimeter, the wider one when it leaves out over a third of the organisations that have a town. */
export function mainView({ views, communes, total, unplaced }: CommuneMap): MapView[] {
  const [first, wider] = views;
  if (first?.communes.some((one) => one.inPerimeter)) return [first];
  const near = new Set(first?.communes.map((one) => one.code));
  const shown = communes.reduce((sum, one) => sum + (near.has(one.code) ? one.count : 0), 0);
  const isTooNarrow = wider?.area === first?.area && shown * 3 < (total - unplaced) * 2;
  return isTooNarrow ? views.slice(1, 2) : views.slice(0, 1);
}
