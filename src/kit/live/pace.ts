/** How long a page rests between two fetches of itself, in ms: several acts in a row are fetched once. */
const restMs = 250;

/**
 * How long a page that has just heard of a change waits before it fetches itself: not at all when it has rested, so that
 * the result of a vote stands on every screen at once.
 */
export function pauseMs(sinceLastFetchMs: number): number {
  return Math.max(0, restMs - sinceLastFetchMs);
}

/** A stream repeats its last message after this long. */
export const heartbeatMs = 2_000;

/** A stream that is silent for this long is lost: over two heartbeats, and under the five seconds promised to readers. */
export const silenceMs = 4_250;

/** The longest pause before a failed stream or refresh is tried again. */
export const retryMs = 1_000;

/** How many subjects one stream may carry. */
export const maxSubjects = 50;

/** How many public pages one stream may carry. */
export const maxPages = 4;
