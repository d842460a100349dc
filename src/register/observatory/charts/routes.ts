import type { Route } from '#kit/http/route.ts';
import { at, everybody } from '#kit/http/route-line.ts';
import { showMapGeojson, showMapLayers } from './map.page.tsx';

const steady = { steady: true } as const;

export const chartsRoutes: readonly Route[] = [
  at('GET', '/acteurs/carte.geojson', everybody(), showMapGeojson, steady),
  at('GET', '/acteurs/carte/couches', everybody(), showMapLayers, steady),
];
