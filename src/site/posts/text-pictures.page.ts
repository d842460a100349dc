// Receives the pictures of the editor, for any text of the site, and shows them back to those who edit it.
import { photoRefusals } from '#kit/fields/image.messages.ts';
import { photoLimits } from '#kit/fields/image-fields.ts';
import { receivePicture } from '#kit/fields/receive-picture.ts';
import { imageRefusals } from '#kit/files/images.ts';
import { imageResponse } from '#kit/http/image-response.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { requireEditor } from '../core/editor.actions.ts';
import { addTextPicture } from './images.actions.ts';
import { readTextPictures } from './text-pictures.queries.ts';

export const textPicturesPath = '/pages/texte/illustrations';
/** For the instance's own pages, such as the programme's. The path above is a territory's. */
export const instancePicturesPath = '/site/illustrations';

/** As a form's `data`, it gives tables and pictures to the form's editors. */
export function richEditorData({ ctx, href }: Visit): Record<string, string> {
  const images = href(ctx.territory ? textPicturesPath : instancePicturesPath);
  return { 'rich-text': '', images, 'image-bytes': String(photoLimits.maxBytes) };
}

export const postTextPicture: Screen = async (visit) => {
  const { ctx, viewer } = visit;
  await requireEditor(ctx, viewer, 'page.edit');
  return receivePicture(visit, (file) => addTextPicture(ctx, file), { ...photoRefusals, ...imageRefusals });
};

export const showTextPicture: Screen = async (visit) => {
  await requireEditor(visit.ctx, visit.viewer, 'page.edit');
  const [picture] = await readTextPictures(visit.ctx, [{ id: visit.params['id'] ?? '' }]);
  return imageResponse(visit, found(picture).sha256, 'private, no-store');
};
