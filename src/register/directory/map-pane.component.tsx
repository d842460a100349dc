import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { MapDrawing } from '../charts/map.page.tsx';
import { lookingWords } from '../charts/messages.ts';
import { listWords } from '../core/messages.ts';
import { type ActorRequest, addressOf } from '../model/filters.rules.ts';
import { picturePaths } from '../model/pictures.rules.ts';

interface Props {
  readonly visit: Visit;
  readonly request: ActorRequest;
  readonly map: MapDrawing;
  /** The list. */
  readonly children: ComponentChildren;
}

/** Side by side on a wide screen. A narrow one shows the one that the address names, and a link to the other. */
export function ListAndMap({ visit, request, map: { pane, live }, children }: Props): VNode {
  const w = inLang(listWords, visit.lang);
  if (!pane) return <>{children}</>;
  const isMap = visit.path === picturePaths.map;
  const other = visit.href(addressOf(picturePaths[isMap ? 'list' : 'map'], request));
  return (
    <div class="list-and-map" data-first={isMap ? 'map' : 'list'}>
      <a class="button pane-switch no-print" data-kind="secondary" href={other}>
        {isMap ? w.showList : w.showMap}
      </a>
      {children}
      <section class="map-pane" aria-label={lookingWords.map[visit.lang]}>
        <div>
          {isMap ? (
            live
          ) : (
            <a class="pill no-print" href={other}>
              {w.liveMap}
            </a>
          )}
          <div class="picture-frame" data-drawing>
            {pane.node}
            {isMap && pane.narrow}
          </div>
          <div class="map-card" data-profile={w.profile} data-introduction={w.introduction} hidden />
        </div>
      </section>
    </div>
  );
}
