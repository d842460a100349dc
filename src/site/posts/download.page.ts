import type { ZipEntry } from '#kit/files/zip-stream.ts';
import { spreadsheetText, toCsv } from '#kit/formats/csv.ts';
import type { Visit } from '#kit/http/visit.ts';
import { listPosts, type Post } from './queries.ts';

const heads = [
  'slug',
  'state',
  'date',
  'published_at',
  'title_fr',
  'title_en',
  'body_fr',
  'body_en',
  'source',
  'images',
  'publish_at',
];

/** The last version of the territory's news posts and own pages, published or not, with their images. */
export async function* postFiles({ ctx }: Visit): AsyncGenerator<ZipEntry> {
  for (const [kind, name] of [
    ['news', 'actualites'],
    ['page', 'pages'],
  ] as const) {
    const posts = await listPosts(ctx, { kind, state: 'any' });
    if (posts.length === 0) continue;
    yield { path: [`${name}.csv`], content: spreadsheetText(toCsv(heads, posts.map(cellsOf))) };
    const files = posts.flatMap((post) => [...post.images, ...post.pictures]);
    for (const [id, sha256] of new Map(files.map((one) => [one.id, one.sha256])))
      yield { path: ['images', `${id}.webp`], content: await ctx.files.get(sha256) };
    for (const { slug, documents } of posts)
      for (const [rank, { sha256 }] of documents.entries())
        yield { path: ['site', `${slug}-${rank + 1}.pdf`], content: await ctx.files.get(sha256) };
  }
}

function cellsOf(post: Post): (string | null)[] {
  const { title, source } = post;
  const body = post.richBody ?? post.typedBody;
  const state = post.withdrawn ? 'withdrawn' : 'published';
  const images = [...post.images, ...post.pictures].map(({ id, alt, credit }) => ({
    file: `images/${id}.webp`,
    alt,
    credit,
  }));
  return [
    post.slug,
    post.draft ? 'draft' : state,
    post.happenedOn,
    post.draft ? null : post.publishedAt.toISOString(),
    title.fr,
    title.en,
    body.fr,
    body.en,
    source && JSON.stringify(source),
    images.length === 0 ? null : JSON.stringify(images),
    post.publishAt?.toISOString() ?? null,
  ];
}
