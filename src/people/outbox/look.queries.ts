// The colour and the logo of the territory under whose name a message goes out.
import { buffer } from 'node:stream/consumers';
import { createCache } from '#kit/cache/cache.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ResizedImage } from '#kit/files/image-child.ts';
import { resizeImage } from '#kit/files/images.ts';
import type { MailCard } from '#kit/formats/mail-cards.ts';

export interface SenderLook {
  readonly colour: string | null;
  /** The SHA-256 of a stored file. */
  readonly logo: string | null;
  /** The logo has the name in it. */
  readonly hidesName?: boolean;
  /** Read when a mailing leaves. `urls` are the addresses that its text marks as cards. */
  readonly mailing?: (ctx: Ctx, recipient: string, urls: readonly string[]) => Promise<MailingDetails>;
}

export interface MailingDetails {
  /** The territory's. */
  readonly slug: string;
  readonly postalAddress: string | null;
  readonly isSubscriber: boolean;
  readonly cards: readonly MailCard[];
}

/** The site's module knows it, and `app/` passes it in. */
export type FindLook = (ctx: Pick<Ctx, 'db'>, messageId: string) => Promise<SenderLook | null>;

const logos = createCache<ResizedImage | null>(16);

/** As a PNG, since mail programs do not draw SVG, at twice the size at which it is shown. A logo that cannot be read never holds back a mail. */
export function mailLogo({ files }: Pick<Ctx, 'files'>, sha256: string): Promise<ResizedImage | null> {
  const load = async (): Promise<ResizedImage | null> => {
    const stream = await files.get(sha256);
    if (!stream) return null;
    const image = await resizeImage(await buffer(stream), { width: 400, height: 112, format: 'png' });
    if (!image.ok && image.refusals.includes('IMAGE_BUSY')) throw new Error('The image decoder is busy.');
    return image.ok && !image.value.isBlankOnWhite ? image.value : null;
  };
  return logos.get(sha256, '', load).catch(() => null);
}

const pictures = createCache<ResizedImage | null>(20);

/** A card's picture, as a JPEG, since some mail programs do not draw WebP. It never holds back a mail either. */
export function mailPicture({ files }: Pick<Ctx, 'files'>, sha256: string): Promise<ResizedImage | null> {
  const load = async (): Promise<ResizedImage | null> => {
    const stream = await files.get(sha256);
    if (!stream) return null;
    const image = await resizeImage(await buffer(stream), { width: 825, height: 620, format: 'jpeg' });
    if (!image.ok && image.refusals.includes('IMAGE_BUSY')) throw new Error('The image decoder is busy.');
    return image.ok ? image.value : null;
  };
  return pictures.get(sha256, '', load).catch(() => null);
}
