import type { ZipEntry } from '#kit/files/zip-stream.ts';
import { jsonText } from '#kit/http/answers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { identityOf, siteState } from '../core/site.queries.ts';
import { listPosts } from '../posts/queries.ts';
import { findAddedPages, findPage } from './queries.ts';

/** The identity of the territory's site, and the last version of the pages that its team edits, with their images. */
export async function* siteFiles({ ctx }: Visit): AsyncGenerator<ZipEntry> {
  const identity = identityOf(await siteState(ctx), ctx.territory);
  yield { path: ['site', 'identite.json'], content: jsonText(identity) };
  if (identity.logo) {
    const extension = identity.logo.mediaType.replace(/^image\/|\+xml$/g, '');
    yield { path: ['site', `logo.${extension}`], content: await ctx.files.get(identity.logo.sha256) };
  }
  const pages = [await findPage(ctx, 'home', 'latest'), await findPage(ctx, 'territory', 'latest')];
  const added = await findAddedPages(ctx, await listPosts(ctx, { kind: 'page', state: 'any' }), 'latest');
  const edited = [...pages, ...added.map(({ post, ...page }) => ({ ...page, path: post.path }))].filter(
    (page) => page.number > 0,
  );
  if (edited.length > 0) yield { path: ['site', 'pages.json'], content: jsonText(edited) };
  for (const hash of new Set(JSON.stringify(edited).match(/(?<="sha256":")[0-9a-f]{64}/g)))
    yield { path: ['site', `${hash}.webp`], content: await ctx.files.get(hash) };
}
