import { readTogether } from '#kit/base/shared-reads.ts';

/** A hall reads a few pages. Screens that ask for others beyond this number fetch them, under their own rate limit. */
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
  const pageOf = readTogether(async (keys: readonly string[]) => {
    const pages = keys.slice(0, pagesPerChange).map(async (key) => [key, await render(key)] as const);
    return new Map(await Promise.all(pages));
  });
  // A screen that gets no page fetches it, and meets the failure there.
  return (url, demo) => pageOf(JSON.stringify([url, demo])).catch(() => undefined);
}
