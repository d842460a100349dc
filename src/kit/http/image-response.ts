import { hasVersion } from './entity-tags.ts';
import { found } from './stop.ts';
import type { Visit } from './visit.ts';

/** An image that `storeImage` stored. The caller has checked that the reader may see it. */
export async function imageResponse(
  { ctx, request }: Visit,
  sha256: string,
  caching: string,
  format: 'webp' | 'jpeg' = 'webp',
): Promise<Response> {
  const headers = { etag: `"${sha256}"`, 'cache-control': caching };
  if (hasVersion(request, headers.etag)) return new Response(null, { status: 304, headers });
  return new Response(found(await ctx.files.get(sha256)), {
    headers: { ...headers, 'content-type': `image/${format}` },
  });
}
