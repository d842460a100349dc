import { type Entry, inBoth, type PublicPages, type SearchReader } from '#kit/context/public-pages.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { listPosts } from './queries.ts';
import { summaryOf } from './text.rules.ts';

async function posts({ ctx, writesPosts }: SearchReader): Promise<Entry[]> {
  const all = await listPosts(ctx, writesPosts ? { state: 'any' } : {});
  return all.map((post) => ({
    path: post.path,
    title: post.title,
    detail: inBoth((lang) => summaryOf(post.body[lang])),
    text: `${post.typedBody.fr}\n${post.typedBody.en}`,
    date: post.happenedOn ?? civilDay(post.publishedAt),
    listedOn: ['/actualites'],
    changedAt: post.versionAt,
    picture: post.cover?.sha256,
    flag: post.withdrawn ? 'restricted' : null,
  }));
}

export const postPages: PublicPages = {
  kinds: [
    {
      routes: ['/actualites/:slug'],
      foundAs: 'actualites',
      isBySite: true,
      isReadEachTime: true,
      entries: posts,
    },
  ],
  notIndexed: ['/pages/:slug/documents/:id'],
};
