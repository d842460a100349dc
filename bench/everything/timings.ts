// The file where the benchmark adds each timing as it is taken, so that a later run can take some again.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { routes } from '#app/routes.ts';
import type { Route } from '#kit/http/route.ts';
import { root } from '../../test/kinds.ts';
import type { Page } from '../pages-readers.ts';

export const usualSize = 500;
export const largeSize = 5000;
export const timingsFile = join(root, '.cache/everything.jsonl');

/** Where a route is reached: in a story, or on a page of the example. */
export type Origin = { readonly file: string; readonly story: string } | { readonly page: Page };

export interface Cost {
  /** Milliseconds of processor, with the database's. */
  readonly ms: number;
  /** The costliest statements: milliseconds, how many times, and their text. */
  readonly statements: readonly (readonly [number, number, string])[];
}

export interface Timing {
  /** The method, the route, and the button where a form has several. */
  readonly key: string;
  readonly size: number;
  readonly origin: Origin;
  readonly afterWrite: Cost;
  /** Absent if the request was too quick to be worth it. */
  readonly again?: Cost | undefined;
}

/** What one process is asked to time: the routes of these timings again, or else all that it can find. */
export interface Pass {
  readonly size: number;
  readonly repeated?: readonly Pick<Timing, 'key' | 'origin'>[];
  /** Of processor, after which no other story is begun. */
  readonly minutes?: number;
}

export function saveTiming(timing: Timing): void {
  appendFileSync(timingsFile, `${JSON.stringify(timing)}\n`);
}

/** The last of each route, by key. */
export function readTimings(size: number): Map<string, Timing> {
  const lines = existsSync(timingsFile) ? readFileSync(timingsFile, 'utf8').split('\n').slice(0, -1) : [];
  const timings = lines.map((line): Timing => JSON.parse(line));
  return new Map(timings.filter((one) => one.size === size).map((one) => [one.key, one]));
}

export function worstMs({ afterWrite, again }: Timing): number {
  return Math.max(afterWrite.ms, again?.ms ?? 0);
}

export function routesNotIn(keys: Iterable<string>): Route[] {
  const reached = new Set([...keys].map((key) => key.split(' ', 2).join(' ')));
  return routes.filter(({ method, path }) => !reached.has(`${method} ${path}`));
}
