import { gzipSync } from 'node:zlib';
import { type Asset, type BuiltAssets, buildAssets } from './build-assets.ts';
import { takesGzip } from './page-memory.ts';

export type { MapLibrary } from './build-assets.ts';

export interface Assets extends Omit<BuiltAssets, 'files'> {
  /** By address; every address but those of the mark and the embed scripts carries its hash, so it can be kept for ever. */
  readonly files: ReadonlyMap<string, Asset>;
}

/** The style sheet, the scripts and the map library that pages load. */
export function gatherAssets(clientEntry: URL): Assets {
  const built = buildAssets(clientEntry);
  return { ...built, files: new Map(built.files) };
}

/** An asset as this request should receive it; a name with a hash in it can be kept for ever. */
export function answerAsset(assets: Assets, path: string, request: Request): Response {
  const asset = assets.files.get(path);
  if (!asset) return new Response(null, { status: 404 });
  const headers: Record<string, string> = {
    'content-type': asset.type,
    'cache-control': path.includes('-') ? 'public, max-age=31536000, immutable' : 'public, max-age=3600',
    vary: 'accept-encoding',
  };
  if (asset.isServiceWorker) headers['service-worker-allowed'] = '/';
  if (asset.encoding) return new Response(Buffer.from(asset.body, asset.encoding), { headers });
  if (!takesGzip(request.headers.get('accept-encoding') ?? '')) return new Response(asset.body, { headers });
  asset.packed ??= new Uint8Array(gzipSync(asset.body));
  return new Response(asset.packed, { headers: { ...headers, 'content-encoding': 'gzip' } });
}
