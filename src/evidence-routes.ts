import type { Route } from '#kit/http/route.ts';
import { showFigure } from './evidence/screens/show-figure.tsx';
import { showFigures } from './evidence/screens/show-figures.tsx';
import { showFiguresCsv } from './evidence/screens/show-figures-csv.ts';
import { showFiguresJson } from './evidence/screens/show-figures-json.ts';
import { showPublicCommitment } from './evidence/screens/show-public-commitment.tsx';
import { showPublicCommitments } from './evidence/screens/show-public-commitments.tsx';
import { showSources } from './evidence/screens/show-sources.tsx';
import { at, everybody } from './route-line.ts';

const steady = { steady: true } as const;

export const evidenceRoutes: readonly Route[] = [
  at('GET', '/chiffres', everybody(), showFigures, steady),
  at('GET', '/chiffres.csv', everybody(), showFiguresCsv, steady),
  at('GET', '/chiffres.json', everybody(), showFiguresJson, steady),
  at('GET', '/chiffres/:slug', everybody(), showFigure, steady),
  at('GET', '/engagements', everybody(), showPublicCommitments, steady),
  at('GET', '/engagements/:id', everybody(), showPublicCommitment, steady),
  at('GET', '/sources', everybody(), showSources, steady),
];
