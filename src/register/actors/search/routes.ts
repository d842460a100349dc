import type { Route } from '#kit/http/route.ts';
import { at, everybody } from '#kit/http/route-line.ts';
import { suggestActorsTyped } from './suggestions.page.ts';

const steady = { steady: true } as const;

export const searchRoutes: readonly Route[] = [
  at('GET', '/acteurs/suggestions', everybody(), suggestActorsTyped, steady),
];
