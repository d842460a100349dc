import { sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ImageFile } from '#kit/files/stored-image.ts';
import { type Embed, richParts } from '#kit/formats/rich-text.ts';
import { ownedBySite } from '../core/site.queries.ts';

/** A picture inside a text of the site. Only a page whose text shows it may serve it to visitors. */
export interface TextPicture extends ImageFile {
  readonly id: string;
}

/** The pictures that these texts of syntax 2 name, in order. */
export function picturesNamedIn(...texts: readonly string[]): Embed[] {
  return texts.flatMap((text) => richParts(text).flatMap((part) => (part.kind === 'image' ? [part] : [])));
}

/** Those of these pictures that were sent to the site being read. */
export async function readTextPictures(
  ctx: Ctx,
  named: readonly { readonly id: string }[],
): Promise<TextPicture[]> {
  const ids = named.map(({ id }) => id).filter(isId);
  if (ids.length === 0) return [];
  const { rows } = await sql<TextPicture>`select id, sha256, width, height from site.post_image
    where id = any(${ids}::uuid[]) and post_id is null and ${await ownedBySite(ctx)}`.execute(ctx.db);
  return rows;
}
