import { readTogether } from '#kit/base/shared-reads.ts';

/** Only the pages most asked for are rendered. Screens fetch the others, under their own rate limit. */
const pagesPerChange = 16;

/** The page at this URL as a visitor without an account gets it, gzipped and in base64. Undefined if they get none. */
export type PushedPages = (url: string, demo: boolean) => Promise<string | undefined>;

/** Renders each page once for all the event streams that ask for it after a change. */
export function createPushedPages(app: (request: Request, demo: boolean) => Promise<Response>): PushedPages {
  const render = async (key: string): Promise<string | undefined> => {
    const [url, demo] = JSON.parse(key) as [string, boolean];
    const response = await app(new Request(url, { headers: { 'accept-encoding': 'gzip' } }), demo);
    const body = Buffer.from(await response.arrayBuffer());
    const isGzipped = response.headers.get('content-encoding') === 'gzip';
    return response.status === 200 && isGzipped ? body.toString('base64') : undefined;
  };
  const askers = new Map<string, number>();
  const pageOf = readTogether(async (keys: readonly string[]) => {
    const ranked = keys.toSorted((a, b) => (askers.get(b) ?? 0) - (askers.get(a) ?? 0));
    askers.clear();
    const pages = ranked.slice(0, pagesPerChange).map(async (key) => [key, await render(key)] as const);
    return new Map(await Promise.all(pages));
  });
  return (url, demo) => {
    const key = JSON.stringify([url, demo]);
    askers.set(key, (askers.get(key) ?? 0) + 1);
    // A screen that gets no page fetches it, and meets the failure there.
    return pageOf(key).catch(() => undefined);
  };
}
