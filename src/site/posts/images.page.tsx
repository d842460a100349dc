import { readFile } from 'node:fs/promises';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { altField, creditField, photoFileField, photoLimits } from '#kit/fields/image-fields.ts';
import { imageRefusals } from '#kit/files/images.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { imageResponse } from '#kit/http/image-response.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { readablePost } from './access.page.ts';
import { PostFigure } from './content.component.tsx';
import { addPostImage, removePostImage } from './images.actions.ts';
import { postImageRefusals, siteWords } from './messages.ts';
import { crumbsTo, loadPost } from './posts.page.tsx';
import type { Post } from './queries.ts';

const refusals = { ...siteRefusals, ...imageRefusals, ...postImageRefusals };

/** GET /actualites/:slug/images/:id: for those who may read the post. */
export const showPostImage: Screen = async (visit) => {
  return postImageResponse(visit, found(await readablePost(visit)));
};

/** The image of this post that the address names. */
export function postImageResponse(visit: Visit, post: Post): Promise<Response> {
  const image = found([...post.images, ...post.pictures].find((one) => one.id === visit.params['id']));
  // Caches ask again each time, so that unpublishing takes effect at once.
  return imageResponse(visit, image.sha256, post.withdrawn ? 'private, no-store' : 'public, no-cache');
}

export const addImageScreens: ActScreens = fieldScreens({
  load: async (visit) => found(await loadPost(visit)),
  fields: { files: photoFileField(siteWords.image), alt: altField(), credit: creditField.optional() },
  page: (visit, post) => ({
    title: siteWords.addImage[visit.lang],
    lead: siteWords.addImageLead[visit.lang],
    crumbs: crumbsTo(visit, post),
  }),
  act: async ({ ctx, viewer }, post, { values: { files, alt, credit }, once }) =>
    addPostImage(ctx, viewer, post.id, { bytes: await readFile(files.path), alt, credit, once }),
  refusals,
  files: photoLimits,
});

export const removeImageScreens: ActScreens = fieldScreens({
  load: async (visit) => {
    const post = found(await loadPost(visit));
    return { post, image: found(post.images.find((one) => one.id === visit.params['id'])) };
  },
  page: (visit, { post, image }) => ({
    title: siteWords.removeImage[visit.lang],
    lead: siteWords.removeImageLead[visit.lang],
    crumbs: crumbsTo(visit, post),
    before: <PostFigure visit={visit} post={post} image={image} />,
  }),
  act: ({ ctx, viewer }, { post, image }) => removePostImage(ctx, viewer, post.id, image.id),
  refusals,
});
