/** Whether the browser, or Turbo, fetches a page that the reader has not asked for yet. */
export function isPrefetch({ headers }: Request): boolean {
  return headers.has('sec-purpose') || headers.has('x-sec-purpose') || headers.has('purpose');
}
