import type { Route } from '#kit/http/route.ts';
import { at, everybody } from '#kit/http/route-line.ts';
import { awardsPath, formats, labelResultsPath, ownResultsPath, programmePath } from './core/period.rules.ts';
import { showAwards } from './programme/awards.page.tsx';
import { downloadProgramme } from './programme/files.page.ts';
import { showLabelResults, showOwnResults } from './territory/territory.page.tsx';

const steady = { steady: true } as const;

export const resultRoutes: readonly Route[] = [
  ...formats.map((format) =>
    at('GET', `${programmePath}.${format}`, everybody(), downloadProgramme(format), steady),
  ),
  at('GET', awardsPath, everybody(), showAwards, steady),
  at('GET', labelResultsPath(':slug'), everybody(), showLabelResults, steady),
  at('GET', ownResultsPath, everybody(), showOwnResults, steady),
];
