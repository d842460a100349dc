import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { listWords } from '#register/actors/core/messages.ts';
import { type ActorRequest, addressOf } from '#register/actors/model/filters.rules.ts';
import { picturePaths } from '#register/actors/model/pictures.rules.ts';
import type { Sketch } from '#register/observatory/charts/drawing.component.tsx';
import { lookingWords } from '#register/observatory/charts/messages.ts';

interface Props {
  readonly visit: Visit;
  readonly request: ActorRequest;
  readonly pane: Sketch | null;
  /** The interactive map, which replaces the drawing once its script has loaded. */
  readonly live: ComponentChildren;
  /** The list. */
  readonly children: ComponentChildren;
}

function otherPane(visit: Visit, request: ActorRequest): string {
  return visit.href(addressOf(picturePaths[visit.path === picturePaths.map ? 'list' : 'map'], request));
}

/** Only narrow screens show it. */
export function PaneSwitch({ visit, request }: Pick<Props, 'visit' | 'request'>): VNode {
  return (
    <a class="pill pane-switch" href={otherPane(visit, request)}>
      {listWords[visit.path === picturePaths.map ? 'showList' : 'showMap'][visit.lang]}
    </a>
  );
}

/** Side by side on a wide screen. A narrow one shows the one that the address names. */
export function ListAndMap({ visit, request, pane, live, children }: Props): VNode {
  const w = inLang(listWords, visit.lang);
  if (!pane) return <>{children}</>;
  const isMap = visit.path === picturePaths.map;
  return (
    <div class="list-and-map" data-first={isMap ? 'map' : 'list'}>
      {children}
      <section class="map-pane" aria-label={lookingWords.map[visit.lang]}>
        <div>
          {isMap ? (
            live
          ) : (
            <a class="pill no-print" href={otherPane(visit, request)}>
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
