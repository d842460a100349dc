import type { Route } from '#kit/http/route.ts';
import { at, everybody } from '#kit/http/route-line.ts';
import { showEntry } from './entry.page.tsx';
import { showEnvelope } from './fund/page.tsx';
import { downloadBreakdown, showOverview } from './overview.page.tsx';
import { showPortfolio } from './portfolio.page.tsx';

const steady = { steady: true } as const;

export const overviewRoutes: readonly Route[] = [
  at('GET', '/financements', everybody(), showOverview, steady),
  at('GET', '/financements/tableau.csv', everybody(), downloadBreakdown('csv'), steady),
  at('GET', '/financements/tableau.json', everybody(), downloadBreakdown('json'), steady),
  at('GET', '/financements/portefeuille', everybody(), showPortfolio, steady),
  at('GET', '/financements/enveloppes/:slug', everybody(), showEnvelope, steady),
  at('GET', '/financements/ecritures/:id', everybody(), showEntry, steady),
];
