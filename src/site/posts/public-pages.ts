import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type Entry, inBoth, type LargePageKind, type PublicPages } from '#kit/context/public-pages.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { listPosts, openingLength, type Post } from './queries.ts';
import { searchPosts } from './search.queries.ts';
import { countPublicPosts, newsChanges, postAddresses } from './sitemap.queries.ts';
import { summaryOf } from './text.rules.ts';

function entryOf(post: Post): Entry {
  return {
    path: post.path,
    title: post.title,
    detail: inBoth((lang) => summaryOf(post.body[lang])),
    date: post.happenedOn ?? civilDay(post.publishedAt),
    picture: post.cover?.sha256,
    flag: post.withdrawn ? 'restricted' : null,
  };
}

async function find(ctx: Ctx, path: string): Promise<Entry | undefined> {
  const [post] = await listPosts(ctx, { slug: path.split('/')[2] ?? '', limit: 1, textMax: openingLength });
  return post && entryOf(post);
}

const search: LargePageKind['search'] = async ({ ctx, writesPosts }, asked) => {
  if (!hasArea(ctx, 'posts')) return { total: 0, entries: [] };
  const { total, ids } = await searchPosts(ctx, { ...asked, withUnpublished: writesPosts });
  const posts = total > 0 ? await listPosts(ctx, { ids, state: 'any', textMax: openingLength }) : [];
  return { total, entries: ids.flatMap((id) => posts.filter((post) => post.id === id)).map(entryOf) };
};

export const postPages: PublicPages = {
  largeKinds: [
    {
      routes: ['/actualites/:slug'],
      foundAs: 'actualites',
      count: countPublicPosts,
      range: postAddresses,
      changes: newsChanges,
      find,
      search,
    },
  ],
  notIndexed: ['/pages/:slug/documents/:id'],
};
