import type { Ctx } from '#kit/context/ctx.ts';
import { resizeImage } from '#kit/files/images.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Letterhead } from '#kit/pdf/pdf-document.ts';
import { letterheadOf } from '#people/public.ts';
import { logoBytes } from './queries.ts';

/** This letterhead, with the stored logo that has this hash if it has none of its own. */
export async function withDefaultLogo(
  ctx: Ctx,
  head: Letterhead,
  sha256: string | undefined,
): Promise<Letterhead> {
  if (head.logo || !sha256) return head;
  const bytes = await logoBytes(ctx, sha256);
  const png = bytes && (await resizeImage(bytes, { width: 440, height: 224, format: 'png', trim: true }));
  return png?.ok ? { ...head, logo: png.value.bytes } : head;
}

/** For a booklet or a press kit, which is drawn again at each download. A territory's takes the logo of its own site. */
export async function brochureLetterhead({ ctx, site }: Visit, organisationId: string): Promise<Letterhead> {
  const logo =
    organisationId === site.identity.territoryId ? site.identity.logo?.split('/').at(-1) : undefined;
  return withDefaultLogo(ctx, await letterheadOf(ctx, organisationId), logo);
}
