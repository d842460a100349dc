import type { Route } from '#kit/http/route.ts';
import { at, everybody } from '#kit/http/route-line.ts';
import { showCall } from './page.tsx';

export const callPageRoutes: readonly Route[] = [
  at('GET', '/financements/appels/:slug', everybody(), showCall, { steady: 'for a minute' }),
];
