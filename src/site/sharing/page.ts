import { buffer } from 'node:stream/consumers';
import { createCache } from '#kit/cache/cache.ts';
import { resizeImage } from '#kit/files/images.ts';
import { createQueue } from '#kit/http/in-turn.ts';
import { found } from '#kit/http/stop.ts';
import { unbreakable } from '#kit/http/typography.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { drawPoster, drawPreview, type Preview } from '#kit/ui/preview-image.ts';
import { identityOf, siteState } from '../core/site.queries.ts';
import { findPage } from '../pages/queries.ts';
import { shortened } from '../posts/text.rules.ts';
import { type PreviewSubject, previewSubject, publicPaths } from './queries.ts';
import { pagesPerSitemap, robots, sitemap, sitemapIndex } from './sitemap.rules.ts';

/** GET /robots.txt */
export const showRobots: Screen = ({ site }) =>
  new Response(robots(site.publicUrl), { headers: { 'content-type': 'text/plain; charset=utf-8' } });

/** GET /sitemap.xml: every public page, or the index of `?page=1`, `?page=2`… when one file is not enough. */
export const showSitemap: Screen = async ({ ctx, site, url }) => {
  const paths = await publicPaths(site.publicPages ?? [], ctx);
  const parts = Math.ceil(paths.total / pagesPerSitemap);
  const asked = url.searchParams.get('page');
  const part = Number(asked ?? 1);
  found(Number.isInteger(part) && part >= 1 && part <= parts ? part : null);
  const body =
    asked === null && parts > 1
      ? sitemapIndex(site.publicUrl, parts)
      : sitemap(site.publicUrl, await paths.range((part - 1) * pagesPerSitemap, pagesPerSitemap));
  return new Response(body, { headers: { 'content-type': 'application/xml; charset=utf-8' } });
};

export const defaultColour = '#1c4450';

type Content = Omit<Preview, 'picture'> & Pick<PreviewSubject, 'picture' | 'poster'>;

/** By content, so that no address can force a new drawing. */
const drawn = createCache<Buffer | null>(64);
const inTurn = createQueue();
const waitingMax = 8;
let waiting = 0;

/** GET /apercu.png?page=PATH. The text comes from stored public records; any other path gets the site's own image. */
export const showPreview: Screen = async (visit) => {
  const content = await contentOf(visit);
  return drawnImage(visit, content, () => draw(visit, content));
};

/** Draws once for each content, and one image at a time. `drawPng` answers null while the image decoder is busy. */
export async function drawnImage(
  visit: Visit,
  content: object,
  drawPng: () => Promise<Buffer | null>,
  seconds = 3600,
): Promise<Response> {
  const key = JSON.stringify(content);
  const answer: Screen = async () => {
    const png = await drawn.get(key, '', drawPng);
    if (png === null) {
      drawn.delete(key);
      return busy();
    }
    return new Response(new Uint8Array(png), {
      headers: { 'content-type': 'image/png', 'cache-control': `public, max-age=${seconds}` },
    });
  };
  if (drawn.peek(key)) return answer(visit);
  if (waiting >= waitingMax) return busy();
  waiting += 1;
  try {
    return await inTurn(answer)(visit);
  } finally {
    waiting -= 1;
  }
}

function busy(): Response {
  return new Response(null, { status: 503, headers: { 'retry-after': '5' } });
}

async function contentOf({ ctx, lang, site, url }: Visit): Promise<Content> {
  const { name, signature, logo, colour = defaultColour } = identityOf(await siteState(ctx), ctx.territory);
  const home = async (): Promise<PreviewSubject> => {
    const { title, lead } = (await findPage(ctx, 'home')).content.heading;
    return { title: title ?? { fr: name, en: name }, detail: lead, picture: logo?.sha256 };
  };
  const subject =
    (await previewSubject(site.publicPages ?? [], ctx, url.searchParams.get('page') ?? '/')) ??
    (await home());
  return {
    title: unbreakable(shortened(subject.title[lang], 120)),
    detail: unbreakable(shortened(subject.detail?.[lang] ?? '', 140)),
    siteName: shortened(signature ? `${name} · ${signature[lang]}` : name, 90),
    colour,
    picture: subject.picture,
    poster: subject.poster,
  };
}

/** Null while the image decoder is busy: a preview without its picture would stay in the cache. */
async function draw(visit: Visit, content: Content): Promise<Buffer | null> {
  const picture = await readPicture(visit, content.picture, content.poster && 1200);
  if (picture === 'busy') return null;
  const preview = { ...content, picture };
  return content.poster ? drawPoster(preview, content.poster.tag) : drawPreview(preview);
}

export async function readPicture(
  { ctx }: Visit,
  sha256: string | undefined,
  side = 720,
): Promise<Buffer | 'busy' | null> {
  const stream = sha256 ? await ctx.files.get(sha256) : null;
  // The site's logo is stored as it was sent: it may be an SVG, or be damaged.
  const picture =
    stream && (await resizeImage(await buffer(stream), { width: side, height: side, format: 'png' }));
  if (picture && !picture.ok && picture.refusals.includes('IMAGE_BUSY')) return 'busy';
  return picture?.ok ? picture.value.bytes : null;
}
