// The landscape and the links of the territory, as a picture for a document and as plain values.
import type { Lang } from '#kit/base/i18n.ts';
import { exactValue } from '#kit/blocks/value.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { bareSvg } from '#kit/http/svg-file.tsx';
import { localActors } from '#register/actors/model/local-filter.rules.ts';
import { addressWith, picturePaths } from '#register/actors/model/pictures.rules.ts';
import { graphView } from '#register/observatory/charts/graph.queries.ts';
import { readLandscape } from '#register/observatory/charts/landscape.queries.ts';
import { type NamedPicture, sketchAt } from '#register/observatory/charts/posters/canvas.component.tsx';
import {
  graphFacts,
  graphPicture,
  graphTitle,
} from '#register/observatory/charts/posters/graph.component.tsx';
import {
  landscapeFacts,
  landscapePicture,
  landscapeTitle,
} from '#register/observatory/charts/posters/landscape.component.tsx';
import type { CanvasSize } from '#register/observatory/charts/posters/names.component.tsx';
import { type BlockItem, storedItem } from './rules.ts';

export type PictureId = 'landscape' | 'links';

export interface TerritoryPicture {
  readonly picture: NamedPicture;
  title(lang: Lang): string;
  facts(size: CanvasSize, lang: Lang): string[];
  items(lang: Lang): BlockItem[];
}

const namesMax = 6;

function item(label: string, count: number, names: readonly string[], lang: Lang): BlockItem {
  const note = names.slice(0, namesMax).join(', ') + (count > namesMax ? '…' : '');
  return storedItem({ label, value: exactValue(count, 'number'), note }, lang);
}

/** Of the organisations that are in the territory. Null where there is nothing to draw. */
export async function territoryPicture(ctx: Ctx, id: PictureId): Promise<TerritoryPicture | null> {
  if (id === 'landscape') {
    const landscape = await readLandscape(ctx, localActors);
    if (landscape.total === 0) return null;
    return {
      picture: landscapePicture(landscape),
      title: (lang) => landscapeTitle(landscape, lang),
      facts: (size, lang) => landscapeFacts(landscape, size, lang),
      items: (lang) =>
        landscape.bands.flatMap((band) =>
          band.boxes.map(({ label, count, rows }) =>
            item(
              `${band.label[lang]} · ${label[lang]}`,
              count,
              rows.map((one) => one.name),
              lang,
            ),
          ),
        ),
    };
  }
  const view = await graphView(ctx, localActors, {
    types: [],
    moment: { kind: 'today', day: civilDay(ctx.now()) },
    around: null,
  });
  if (view.hubs.length === 0) return null;
  return {
    picture: graphPicture(view.hubs, (slug) =>
      addressWith(picturePaths.graph, localActors, [['autour', slug]]),
    ),
    title: (lang) => graphTitle(view.whole, lang),
    facts: (size, lang) => graphFacts(view, size, lang),
    items: (lang) =>
      view.hubs.map(({ name, degree, spokes }) =>
        item(
          name,
          degree,
          spokes.map((one) => one.other.name),
          lang,
        ),
      ),
  };
}

export async function pictureSvg(
  ctx: Ctx,
  { picture, title }: TerritoryPicture,
  size: CanvasSize,
  lang: Lang,
): Promise<string> {
  const { width, height, node } = await sketchAt(ctx, picture, size, lang, null);
  return bareSvg({ lang, title: title(lang), width, height, picture: node });
}
