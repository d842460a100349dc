// The colour, the logo and the pictures of maps with which a dossier is drawn. Filing keeps them, so that its files never change.
import { sha256 } from '#kit/base/ids.ts';
import type { ResizeOptions } from '#kit/files/image-child.ts';
import { resizeImage } from '#kit/files/images.ts';
import type { ImageFile } from '#kit/files/stored-image.ts';
import type { Visit } from '#kit/http/visit.ts';
import { logoBytes } from '#register/public.ts';
import {
  type AnswerImage,
  type Branding,
  blocksOf,
  type Look,
  logoSize,
  pictureSize,
} from '../../../model/rich-answer.rules.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { readAnswers } from '../draft.queries.ts';
import { colouredMap } from './map.rules.ts';
import { brandingAmong, readAssets } from './queries.ts';
import { withEmbeds } from './resolve.queries.ts';

export interface DrawnLook {
  readonly look: Look;
  /** The pictures that were made for it, by hash. They are not stored. */
  readonly made: ReadonlyMap<string, Buffer>;
}

/** An imported dossier keeps the colour and logo of its own site. */
export async function drawLook(
  { ctx, site: { identity } }: Pick<Visit, 'ctx' | 'site'>,
  candidature: Candidature,
  blocks: readonly { readonly svg?: string | undefined; readonly svgEn?: string }[],
): Promise<DrawnLook> {
  const made = new Map<string, Buffer>();
  const make = async (source: Buffer | null, options: ResizeOptions): Promise<ImageFile | null> => {
    const image = source && (await resizeImage(source, options));
    if (!image?.ok) return null;
    const { bytes, width, height } = image.value;
    made.set(sha256(bytes), bytes);
    return { sha256: sha256(bytes), width, height };
  };
  const own = identity.territoryId === candidature.organisationId ? identity : null;
  const logo = own?.logo?.split('/').at(-1);
  const { overview, ...branding }: Branding = brandingAmong(await readAssets(ctx, candidature.id)) ?? {
    colour: own?.colour ?? null,
    logo: logo ? await make(await logoBytes(ctx, logo), { ...logoSize, trim: true }) : null,
  };
  const maps: AnswerImage[] = [];
  for (const svg of blocks.flatMap((one) => [one.svg ?? [], one.svgEn ?? []].flat())) {
    const map = await make(Buffer.from(colouredMap(svg, branding.colour)), {
      ...pictureSize,
      hasSiteFont: true,
    });
    if (map) maps.push({ ...map, id: sha256(svg) });
  }
  return { look: { ...branding, maps }, made };
}

/** Before filing, outside its transaction. */
export async function storeLook(visit: Pick<Visit, 'ctx' | 'site'>, candidature: Candidature): Promise<Look> {
  const { ctx } = visit;
  const answers = await withEmbeds(ctx, candidature, await readAnswers(ctx, candidature.id));
  const { look, made } = await drawLook(visit, candidature, blocksOf({ answers }));
  for (const [hash, bytes] of made)
    await ctx.files.put(hash, bytes, hash === look.logo?.sha256 ? 'image/png' : 'image/jpeg');
  return look;
}
