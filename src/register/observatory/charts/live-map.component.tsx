import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { BasemapStyle } from '#kit/http/basemap.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type ActorFilters, addressOf } from '#register/actors/model/filters.rules.ts';
import type { MapView } from '#register/actors/places/views.rules.ts';
import { LocatorMap, viewTitle } from './map.component.tsx';
import { locatorOf } from './map-layout.rules.ts';
import { mapWords } from './messages.ts';

interface Props {
  readonly visit: Visit;
  readonly filters: ActorFilters;
  readonly views: readonly MapView[];
  readonly basemap: BasemapStyle | null;
}

/** Where scripts put the interactive map. Without scripts, or where the machine cannot draw it, it stays hidden and the drawing stays. */
export function LiveMap({ visit, filters, views, basemap }: Props): VNode {
  const w = inLang(mapWords, visit.lang);
  const { script, worker, style } = visit.site.mapLibrary;
  return (
    <div
      hidden
      data-live-map={visit.href(addressOf('/acteurs/carte/couches', { filters }))}
      data-script={script}
      data-worker={worker}
      data-sheet={style}
      data-list={visit.href(addressOf('/acteurs', { filters: { ...filters, commune: [] } }))}
      data-profiles={visit.href('/acteurs')}
      data-title={w.liveMap}
      data-zoom-in={w.zoomIn}
      data-zoom-out={w.zoomOut}
      data-gesture={w.gesture}
      data-fingers={w.fingers}
      data-mark={w.mark('{name}', '{count}')}
      data-cluster={w.cluster}
      data-ground={basemap === null ? undefined : JSON.stringify(basemap)}
    >
      {views.length > 1 && (
        <p class="row map-views">
          {w.views}
          {views.map((view, rank) => (
            <button
              key={view.bounds.join()}
              type="button"
              class="button"
              data-kind="secondary"
              data-view={rank}
            >
              {viewTitle(view, visit.lang)}
            </button>
          ))}
        </p>
      )}
      <div class="live-map">
        {views.map((view, rank) => (
          <div
            key={view.bounds.join()}
            class="map-locator"
            data-bounds={JSON.stringify(view.bounds)}
            hidden={rank > 0}
          >
            {view.name !== null && <LocatorMap locator={locatorOf(view, 120)} />}
          </div>
        ))}
      </div>
      <p role="status" data-tiles-failed={w.tilesFailed} />
      <p class="muted">
        <small>
          {w.liveHint}
          {basemap?.credit && ` ${w.basemap(basemap.credit)}`}
        </small>
      </p>
    </div>
  );
}
