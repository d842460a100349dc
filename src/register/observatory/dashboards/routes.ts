import type { Route } from '#kit/http/route.ts';
import { at, everybody } from '#kit/http/route-line.ts';
import { showBehind } from './breakdown.page.tsx';
import { roundsPath } from './funding.rules.ts';
import { showObservatoryList } from './observatory/list.page.tsx';
import { observatoryPath } from './observatory/rules.ts';
import { downloadRoundsCsv, downloadRoundsPdf } from './rounds.page.ts';

const steady = { steady: true } as const;

export const dashboardsRoutes: readonly Route[] = [
  at('GET', `${roundsPath}.pdf`, everybody(), downloadRoundsPdf, steady),
  at('GET', `${roundsPath}.csv`, everybody(), downloadRoundsCsv, steady),
  at('GET', '/acteurs/tableau/:measure', everybody(), showBehind, steady),
  at('GET', `${observatoryPath}/:figure`, everybody(), showObservatoryList, steady),
];
