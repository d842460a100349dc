import type { Route } from '#kit/http/route.ts';
import { at, everybody, signedIn } from '#kit/http/route-line.ts';
import { showCallsFeed } from './feed.page.ts';
import type { CallKindPages } from './kind.rules.ts';
import { showCalls } from './list.page.tsx';
import { showNewCall } from './new.page.tsx';
import { allCallsPath, callsFeedPath, newCallPath } from './rules.ts';

// A call may close at any minute.
const steady = { steady: 'for a minute' } as const;

/** Mounted once for every kind of call. */
export function callListRoutes(kinds: readonly CallKindPages[]): Route[] {
  return [
    at('GET', allCallsPath, everybody(), showCalls(kinds), steady),
    ...kinds.flatMap((kind) =>
      kind.listPath ? at('GET', kind.listPath, everybody(), showCalls(kinds, kind), steady) : [],
    ),
    at('GET', callsFeedPath, everybody(), showCallsFeed(kinds), steady),
    at('GET', newCallPath, signedIn(), showNewCall(kinds)),
  ];
}
