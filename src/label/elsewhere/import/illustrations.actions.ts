// Encodes an imported dossier's pictures anew, like any upload.
import { readFile } from 'node:fs/promises';
import type { Ctx } from '#kit/context/ctx.ts';
import { resizeImage } from '#kit/files/images.ts';
import { type ImageFile, storeImage } from '#kit/files/stored-image.ts';
import { logoBytes } from '#register/public.ts';
import {
  type FilePicture,
  type Illustrations,
  picturesIn,
} from '../../candidature/downloads/illustrations.rules.ts';
import { type AnswerBlock, type DossierAsset, logoSize, pictureSize } from '../../model/rich-answer.rules.ts';
import { attachmentKey, type DossierArchive } from './archive.queries.ts';
import { brandingHash, importedId } from './illustrations.rules.ts';
import type { Upload } from './queries.ts';

export async function unreadablePicture({ file, attachments }: DossierArchive): Promise<FilePicture | null> {
  for (const picture of picturesIn(file.illustrations)) {
    const received = attachments.get(attachmentKey(picture));
    if (!received || !(await resizeImage(await readFile(received.path), logoSize)).ok) return picture;
  }
  return null;
}

/** Null if a picture could not be encoded this time. */
export async function importedAssets(
  ctx: Ctx,
  { file: { illustrations } }: Upload,
): Promise<DossierAsset[] | null> {
  if (!illustrations) return [];
  let hasFailed = false;
  const store = async (
    picture: FilePicture | null,
    size: typeof logoSize | typeof pictureSize,
  ): Promise<ImageFile | null> => {
    if (!picture) return null;
    const bytes = await logoBytes(ctx, picture.sha256);
    const stored = bytes && (await storeImage(ctx.files, bytes, size));
    hasFailed ||= !stored?.ok;
    return stored?.ok ? stored.value : null;
  };
  const storeBlock = async (block: Illustrations['blocks'][number]): Promise<AnswerBlock> => {
    const picture = (await store(block.picture, pictureSize)) ?? undefined;
    const logos: (ImageFile | null)[] = [];
    for (const one of block.logos) logos.push(await store(one, logoSize));
    return { ...block, id: importedId(block), picture, logos };
  };
  const { images, blocks, cover, colour } = illustrations;
  const overview: AnswerBlock[] = [];
  for (const block of illustrations.overview ?? []) overview.push(await storeBlock(block));
  const logo = await store(illustrations.logo, logoSize);
  const assets: DossierAsset[] = [
    {
      kind: 'branding',
      content: {
        colour,
        logo,
        importedAs: brandingHash(illustrations),
        ...(overview.length > 0 && { overview }),
      },
    },
  ];
  const photo = cover && (await store(cover.picture, pictureSize));
  if (cover && photo)
    assets.push({ kind: 'cover', content: { ...photo, alt: cover.alt, credit: cover.credit } });
  for (const { id, picture } of images) {
    const image = await store(picture, pictureSize);
    if (image) assets.push({ kind: 'image', content: { ...image, id } });
  }
  for (const block of blocks) assets.push({ kind: 'block', content: await storeBlock(block) });
  return hasFailed ? null : assets;
}
