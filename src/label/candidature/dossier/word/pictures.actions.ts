// Stores the pictures of a Word file as the editor stores its own.
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { UploadedPicture } from '#kit/word/read-child.ts';
import type { AnswerImage } from '../../../model/rich-answer.rules.ts';
import { storePicture } from '../embeds/actions.ts';
import type { PictureIds } from './section-text.rules.ts';

/** The pictures that come after either limit are left out, and counted. */
const limits = { pictures: 200, milliseconds: 180_000 };

export interface StoredPictures {
  readonly idOf: PictureIds;
  /** Those that the dossier does not have yet. */
  readonly added: readonly AnswerImage[];
  readonly lost: number;
}

function lookOf({ sha256, crop, isMirrored, rotation }: UploadedPicture): string {
  return crop || isMirrored || rotation ? JSON.stringify([sha256, crop, isMirrored, rotation]) : sha256;
}

/** A picture that has the bytes of one of `known`, and is shown whole, is that one. */
export async function storeWordPictures(
  ctx: Ctx,
  pictures: readonly UploadedPicture[],
  pathOf: (picture: UploadedPicture) => string,
  known: readonly AnswerImage[],
): Promise<Result<StoredPictures, 'IMAGE_BUSY'>> {
  const ids = new Map<string, string | null>(known.map(({ sha256, id }) => [sha256, id]));
  const added: AnswerImage[] = [];
  const deadline = performance.now() + limits.milliseconds;
  for (const picture of pictures) {
    if (ids.has(lookOf(picture)) || added.length >= limits.pictures || performance.now() > deadline) continue;
    const { crop, isMirrored, rotation } = picture;
    const shown = lookOf(picture) === picture.sha256 ? undefined : { crop, isMirrored, rotation };
    const image = await storePicture(ctx, { path: pathOf(picture) }, shown);
    if (!image.ok && image.refusals.includes('IMAGE_BUSY')) return refuse('IMAGE_BUSY');
    if (image.ok) added.push(image.value);
    ids.set(lookOf(picture), image.ok ? image.value.id : null);
  }
  const idOf: PictureIds = (picture) => ids.get(lookOf(picture)) ?? null;
  return ok({ idOf, added, lost: pictures.filter((picture) => idOf(picture) === null).length });
}
