import type { VNode } from 'preact';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { everyActor } from '../model/filters.rules.ts';
import { gazetteerCredit } from '../places/gazetteer.rules.ts';
import { outlinesCredit } from '../places/outlines.rules.ts';
import { mapSketch } from './map.component.tsx';
import { communeMap } from './map.queries.ts';

const townsShown = 7;

/** The main view of the map, beside the towns that have the most organisations. Null when no town can be placed. */
export async function mapOverview({ ctx, lang, href }: Visit): Promise<VNode | null> {
  const whole = await communeMap(ctx, everyActor);
  const map = { ...whole, views: whole.views.slice(0, 1), actors: [] };
  const sketch = mapSketch({ map, filters: everyActor, lang, href });
  if (!sketch) return null;
  const towns = map.communes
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
          {towns.map(({ code, name, count }) => (
            <li key={code}>
              <a href={href(`/acteurs?commune=${code}`)}>
                {name} <strong>{formatNumber(count, lang)}</strong>
              </a>
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}
