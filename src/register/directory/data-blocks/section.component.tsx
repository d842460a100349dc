import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { publicReader } from '#register/actors/core/visibility.queries.ts';
import { SketchFrame } from '#register/observatory/charts/frame.component.tsx';
import { lookingWords } from '#register/observatory/charts/messages.ts';
import { pageSketch } from '#register/observatory/charts/posters/canvas.component.tsx';
import { type PictureId, territoryPicture } from './pictures.component.ts';

/** The landscape or the links, for a page of the site. Null where there is nothing to draw. */
export async function pictureSection(
  visit: Visit,
  id: PictureId,
): Promise<{ title: string; body: VNode } | null> {
  const { lang } = visit;
  const found = await territoryPicture(publicReader(visit.ctx), id);
  if (!found) return null;
  const sketch = await pageSketch(visit, found.picture);
  const body = (
    <>
      <SketchFrame sketch={sketch} label={`${lookingWords.scroll[lang]}, ${found.title(lang)}`} />
      <p class="muted">{found.facts('wide', lang)}</p>
    </>
  );
  return { title: found.title(lang), body };
}
