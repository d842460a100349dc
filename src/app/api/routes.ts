import type { Route } from '#kit/http/route.ts';
import { at, everybody } from '#kit/http/route-line.ts';
import { showApi, showOpenApi } from '#opendata/api.page.tsx';
import { showScopedFiles } from '#opendata/datasets.page.tsx';
import { reconciliationWords } from '#register/observatory/reconciliation/messages.ts';
import { featureNames } from '#register/observatory/reconciliation/vocabulary.rules.ts';
import { openDataFiles } from '../open-data/files.ts';
import { publicApi } from './operations.ts';

const reconciliation = {
  services: (['acteurs', 'siren'] as const).map((service) => ({
    path: `/api/reconciliation/${service}`,
    name: reconciliationWords[service],
  })),
  features: featureNames,
};

/** The description of the public API, for people and for programs. */
export const apiRoutes: readonly Route[] = [
  at('GET', '/api', everybody(), showApi(publicApi, reconciliation), { steady: true }),
  at('GET', '/api/openapi.json', everybody(), showOpenApi(publicApi), { open: 'called' }),
  at('GET', '/donnees/autres.json', everybody(), showScopedFiles(openDataFiles), { steady: true }),
];
