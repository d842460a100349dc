import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { worldSketch } from '#register/parts.tsx';
import { gazetteerCredit, pointAbroad } from '#register/public.ts';
import { placeName } from '../model/member.rules.ts';
import { mapWords } from './messages.ts';
import type { Network } from './network.rules.ts';

/** The territories outside France. The table gives the city and country of each. */
export function AbroadMap({ lang, network }: { lang: Lang; network: Network }): VNode | null {
  const places = network.territories.flatMap(({ name, abroad }) => {
    const point = abroad && pointAbroad(abroad.city, abroad.country);
    return point ? { name: placeName(name[lang]), count: 1, centre: point.centre } : [];
  });
  const sketch = worldSketch(places, mapWords.abroadSaid[lang]);
  if (!sketch) return null;
  return (
    <section class="stack" data-gap="small" aria-labelledby="etranger">
      <h2 id="etranger">{mapWords.abroad[lang]}</h2>
      <div class="picture-frame">
        {sketch.node}
        {sketch.narrow}
      </div>
      <p class="muted">
        <small>{gazetteerCredit}, Natural Earth</small>
      </p>
    </section>
  );
}
