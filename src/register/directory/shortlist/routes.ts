import type { Route } from '#kit/http/route.ts';
import { at, everybody } from '#kit/http/route-line.ts';
import { shortlistPath } from '#register/community/shortlist-links/rules.ts';
import type { FindCohorts } from '../directory/marks.rules.ts';
import { showShortlist } from './page.tsx';

/** The booklet's route is with the champions' sheet, which it repeats. */
export const shortlistRoutes = (findCohorts: FindCohorts): Route[] => [
  at('GET', shortlistPath, everybody(), (visit) => showShortlist(visit, findCohorts), { steady: true }),
];
