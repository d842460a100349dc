import type { VNode } from 'preact';
import type { MapView } from '#register/actors/places/views.rules.ts';
import { mapSketch, type SketchProps, shownViews, viewTitle } from './map.component.tsx';
import type { CommuneMap } from './map.queries.ts';
import { mainView } from './map-overview.component.tsx';

/** More maps than this make a page too long. */
const unfoldedMax = 3;

/** A directory from all over France opens on France, unless it has a perimeter. An empty view comes last. `whole` is the map without filters. */
export function viewsInOrder(map: CommuneMap, whole: CommuneMap): MapView[] {
  const held = new Set(map.communes.flatMap((one) => (one.count > 0 ? one.code : [])));
  const isHeld = (view: MapView): number => Number(view.communes.some(({ code }) => held.has(code)));
  const views = shownViews(map).toSorted((a, b) => isHeld(b) - isHeld(a));
  if (whole.views.length <= unfoldedMax || views[0]?.communes.some((one) => one.inPerimeter)) return views;
  const [main] = mainView(whole);
  return views.toSorted((a, b) => Number(b === main) - Number(a === main));
}

/** The first view, then each of the others folded under its name. Null when they are few enough to be drawn together. */
export function foldedViews(views: readonly MapView[], props: SketchProps): VNode[] | null {
  if (views.length <= unfoldedMax) return null;
  return views.map((view, rank) => viewPicture(view, props, rank > 0));
}

export function viewPicture(view: MapView, props: SketchProps, isFolded: boolean): VNode {
  const sketch = mapSketch({ ...props, map: { ...props.map, views: [view] } });
  const title = viewTitle(view, props.lang);
  const picture = (
    <div key={title} class="picture-frame">
      {sketch?.node}
      {sketch?.narrow}
    </div>
  );
  if (!isFolded) return picture;
  return (
    <details key={title}>
      <summary>{title}</summary>
      {picture}
    </details>
  );
}
