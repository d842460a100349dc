import { pipeline } from 'node:stream';
import { constants, createGzip, gzipSync } from 'node:zlib';
import { sha256 } from '../base/ids.ts';
import { within } from '../base/within.ts';
import { createCache } from '../cache/cache.ts';
import { civilDay } from '../dates/instant.ts';
import { hasVersion } from './entity-tags.ts';
import { streamOf } from './stream-of.ts';

interface Kept {
  readonly body: Uint8Array<ArrayBuffer>;
  readonly headers: Readonly<Record<string, string>>;
  readonly etag: string;
  /** The same body packed, once somebody who can unpack it has asked. */
  packed: Uint8Array<ArrayBuffer> | null;
}

// A running clock drawn now may be read this much later: less than one beat of the page's own clocks.
const momentMs = 250;

export interface PageMemory {
  /** Changes with the journal's last row, `head`, and with the civil day; with the minute where a call may close; where clocks run, after a quarter of a second. */
  versionOf(steady: true | 'for a minute' | 'for a moment', head: string, now: Date): string;
  /**
   * The page kept under this key at this version, as this request should receive it (packed, or 304 when it already has it), drawn now
   * when there is none. Those who ask while it is being drawn wait for that drawing.
   */
  answer(key: string, version: string, request: Request, draw: () => Promise<Response>): Promise<Response>;
}

/**
 * Public pages already drawn, for readers without an account. The key is the address. The version holds everything else that such a
 * page depends on: the journal's last row, and the day, or the moment where clocks run. Holds `maxBytes` at most.
 */
export function createPageMemory(maxBytes: number): PageMemory {
  const pages = createCache<Kept | null>(maxBytes, (kept) => kept?.body.byteLength ?? 0);
  // Counted from the first request after a write, so that the screens that all come then share one rendering.
  let moment = { head: '', start: 0 };
  return {
    versionOf: (steady, head, now) => {
      if (steady === true) return `${head} ${civilDay(now)}`;
      if (steady === 'for a minute') return `${head} m${Math.floor(now.getTime() / 60_000)}`;
      const age = now.getTime() - moment.start;
      if (moment.head !== head || age < 0 || age >= momentMs) moment = { head, start: now.getTime() };
      return `${head} t${moment.start}`;
    },
    answer: async (key, version, request, draw) => {
      // A file that is too long to keep is validated by its version.
      const asked = request.headers.get('if-none-match');
      const longEtag = (): string => `W/"${sha256(`${key} ${version} ${startId}`).slice(0, 27)}"`;
      // `*` is answered once the page is known to exist.
      if (asked && !asked.includes('*') && hasVersion(request, longEtag()))
        return new Response(null, { status: 304, headers: { etag: longEtag(), ...revalidated } });
      let own: Promise<Kept | Response> | undefined;
      const drawing = pages.get(key, version, async () => {
        own = draw().then((response) => keptOf(response, request, longEtag));
        const drawn = await own;
        return drawn instanceof Response ? null : drawn;
      });
      const kept = await (own ? drawing : drawing.catch(() => null));
      if (kept) return answer(kept, request);
      if (own) pages.delete(key);
      const drawn = await (own ?? keptOf(await draw(), request, longEtag));
      return drawn instanceof Response ? drawn : answer(drawn, request);
    },
  };
}

/** Another release may write the same data differently. */
const startId = crypto.randomUUID();

/** A body that is still coming after so many bytes, or so long, is passed on as it comes. */
const streamedFrom = { bytes: 1_000_000, ms: 3_000 };

const revalidated = {
  'cache-control': 'public, no-cache',
  // Somebody with a session sees another header on the same address.
  vary: 'cookie, accept-encoding',
} as const;

/** What can be kept of an answer, or else the answer to give: a refusal, or one that opens a session, is nobody else's. */
async function keptOf(
  response: Response,
  request: Request,
  longEtag: () => string,
): Promise<Kept | Response> {
  if (response.status !== 200 || response.headers.has('set-cookie')) return response;
  const headers = Object.fromEntries(response.headers);
  const reader = response.body?.getReader();
  const chunks: Uint8Array[] = [];
  const deadline = performance.now() + streamedFrom.ms;
  for (let size = 0; reader;) {
    const next = reader.read();
    const read = await within(Math.max(0, deadline - performance.now()), next);
    if (read?.done) break;
    if (read === null || size > streamedFrom.bytes)
      return passOn({ chunks, next, reader }, { ...headers, etag: longEtag() }, request);
    chunks.push(read.value);
    size += read.value.byteLength;
  }
  const body = new Uint8Array(Buffer.concat(chunks));
  return { body, headers, etag: sha256(body).slice(0, 27), packed: null };
}

/** A body that was read in part. `next` follows `chunks`, and may not have come yet. */
interface Begun {
  readonly chunks: Uint8Array[];
  readonly next: ReturnType<Begun['reader']['read']>;
  readonly reader: ReadableStreamDefaultReader<Uint8Array>;
}

async function passOn(
  { chunks: read, next: first, reader: rest }: Begun,
  given: Readonly<Record<string, string>>,
  request: Request,
): Promise<Response> {
  const headers = { ...given, ...revalidated };
  async function* chunks(): AsyncGenerator<Uint8Array> {
    try {
      yield* read.splice(0);
      for (let next = await first; !next.done; next = await rest.read()) yield next.value;
    } finally {
      await rest.cancel();
    }
  }
  if (request.method === 'HEAD') return rest.cancel().then(() => new Response(null, { headers }));
  if (!isPackable(given, request)) return new Response(streamOf(chunks()), { headers });
  // Each chunk is flushed, or a slow file would stay silent. A failure also ends the stream that is returned.
  const packed = pipeline(chunks(), createGzip({ level: 5, flush: constants.Z_SYNC_FLUSH }), () => {});
  return new Response(streamOf(packed), { headers: { ...headers, 'content-encoding': 'gzip' } });
}

function answer(kept: Kept, request: Request): Response {
  const packed = packedFor(kept, request);
  const etag = packed ? `"${kept.etag}-gzip"` : `"${kept.etag}"`;
  const headers: Record<string, string> = { ...kept.headers, etag, ...revalidated };
  if (hasVersion(request, etag)) return new Response(null, { status: 304, headers });
  if (packed) headers['content-encoding'] = 'gzip';
  return new Response(packed ?? kept.body, { headers });
}

const packable = /^(text\/|application\/(json|geo\+json|xml|atom\+xml)|image\/svg\+xml)/;
const packedFromBytes = 1000;

/** The packed body, for who can unpack it: a thousand screens fetch the same page at the same second. */
function packedFor(kept: Kept, request: Request): Uint8Array<ArrayBuffer> | null {
  if (kept.body.byteLength < packedFromBytes || !isPackable(kept.headers, request)) return null;
  kept.packed ??= new Uint8Array(gzipSync(kept.body, { level: 5 }));
  return kept.packed;
}

function isPackable(headers: Kept['headers'], request: Request): boolean {
  return (
    packable.test(headers['content-type'] ?? '') && takesGzip(request.headers.get('accept-encoding') ?? '')
  );
}

/** Whether gzip is among what is accepted (RFC 9110 §12.5.3): named, and not with a weight of zero. */
export function takesGzip(accepted: string): boolean {
  return accepted.split(',').some((one) => /^\s*gzip\s*(;\s*q=(?!0(\.0*)?\s*$).*)?$/i.test(one));
}
