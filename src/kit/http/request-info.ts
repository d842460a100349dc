import type { Client } from './client-address.ts';

/** What the HTTP server and the application tell each other about one request. */
export interface RequestInfo {
  /** In the `X-Request-Id` header, and in every log line about the request. */
  readonly id: string;
  readonly client: Client;
  /** In lower case. Listing them from the request would first copy every header. */
  readonly headerNames?: readonly string[];
  /** Set by the application to the route's pattern. Addresses are never logged: they may hold a personal link's token. */
  route: string;
}

export type App = (request: Request, info?: RequestInfo) => Promise<Response>;

/** Whether the browser, or Turbo, fetches a page that the reader has not asked for yet. */
export function isPrefetch({ headers }: Request): boolean {
  return headers.has('sec-purpose') || headers.has('x-sec-purpose') || headers.has('purpose');
}
