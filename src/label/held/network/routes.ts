import type { Route } from '#kit/http/route.ts';
import { at, everybody } from '#kit/http/route-line.ts';
import { showLabels, showLabelsJson } from './labels.page.tsx';

export const networkRoutes: readonly Route[] = [
  at('GET', '/labels', everybody(), showLabels, { steady: true } as const),
  at('GET', '/labels.json', everybody(), showLabelsJson, { steady: true } as const),
];
