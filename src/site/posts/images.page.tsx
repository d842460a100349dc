import { readFile } from 'node:fs/promises';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import { imageRefusals } from '#kit/files/images.ts';
import { actScreens, type Sent } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { SiteReader, siteRefusals } from '../core/form-reader.rules.ts';
import { canEdit } from '../core/scope.page.ts';
import { PostFigure } from './content.component.tsx';
import { addPostImage, removePostImage } from './images.actions.ts';
import { postImageRefusals, siteWords } from './messages.ts';
import { crumbsTo, loadPost } from './posts.page.tsx';
import { listPosts, type Post, type PostImage } from './queries.ts';

const refusals = { ...siteRefusals, ...imageRefusals, ...postImageRefusals };
type Refusal = keyof typeof refusals;

/** GET /actualites/:slug/images/:id: for those who may read the post. */
export const showPostImage: Screen = async (visit) => {
  const { ctx, params } = visit;
  const writes = await canEdit(visit, 'post.write');
  const [post] = await listPosts(ctx, { slug: params['slug'] ?? '', ...(writes && { state: 'any' }) });
  const image = found(post?.images.find((one) => one.id === params['id']));
  // Caches ask again each time, so that unpublishing takes effect at once.
  return imageResponse(visit, image.sha256, post?.withdrawn ? 'private, no-store' : 'public, no-cache');
};

export async function imageResponse(
  { ctx, request }: Visit,
  sha256: string,
  caching: string,
): Promise<Response> {
  const headers = { etag: `"${sha256}"`, 'cache-control': caching };
  if (request.headers.get('if-none-match') === headers.etag)
    return new Response(null, { status: 304, headers });
  return new Response(found(await ctx.files.get(sha256)), {
    headers: { ...headers, 'content-type': 'image/webp' },
  });
}

export function descriptionQuestions(lang: Lang): (Question & { readonly name: string })[] {
  const w = inLang(siteWords, lang);
  return [
    { kind: 'text', name: 'altFr', label: w.altFr, hint: w.altHint },
    { kind: 'text', name: 'altEn', label: w.altEn, optional: true },
    { kind: 'text', name: 'credit', label: w.credit, optional: true },
  ];
}

export function readDescription(read: SiteReader): Pick<PostImage, 'alt' | 'credit'> {
  return { alt: read.said('alt', 300), credit: read.has('credit') ? read.text('credit', 200) : null };
}

export function uploadedBytes({ files: [file] }: Sent): Promise<Buffer> {
  return readFile(present(file, 'a missing file was refused').path);
}

export const addImageScreens = actScreens<Post, Refusal, null>({
  load: async (visit) => found(await loadPost(visit)),
  page: (visit, post) => {
    const w = inLang(siteWords, visit.lang);
    return {
      title: w.addImage,
      lead: w.addImageLead,
      crumbs: crumbsTo(visit, post),
      questions: [
        { kind: 'files', name: 'files', label: w.image, hint: w.imageHint, accept: '.jpg,.jpeg,.png' },
        ...descriptionQuestions(visit.lang),
      ],
    };
  },
  act: async ({ ctx, viewer }, post, sent) => {
    const read = new SiteReader(sent.form);
    if (sent.files.length === 0) read.object('files', 'REQUIRED');
    const typed = read.result(readDescription(read));
    if (!typed.ok) return typed;
    const bytes = await uploadedBytes(sent);
    return addPostImage(ctx, viewer, post.id, { ...typed.value, bytes, once: sent.once });
  },
  refusals,
  files: { maxBytes: 15_000_000, allowed: ['png', 'jpeg'] },
});

export const removeImageScreens = actScreens<{ post: Post; image: PostImage }, Refusal, null>({
  load: async (visit) => {
    const post = found(await loadPost(visit));
    return { post, image: found(post.images.find((one) => one.id === visit.params['id'])) };
  },
  page: (visit, { post, image }) => ({
    title: siteWords.removeImage[visit.lang],
    lead: siteWords.removeImageLead[visit.lang],
    crumbs: crumbsTo(visit, post),
    before: <PostFigure visit={visit} post={post} image={image} />,
    questions: [],
  }),
  act: ({ ctx, viewer }, { post, image }) => removePostImage(ctx, viewer, post.id, image.id),
  refusals,
});
