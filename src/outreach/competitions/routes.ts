import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import {
  competitionCorrection,
  competitionForm,
  countForm,
  countWithdrawal,
  showCompetition,
} from './competition.page.tsx';

const steady = { steady: true } as const;
const writers = those(outreachPermissions, 'outreach.write');

export const competitionsRoutes: readonly Route[] = [
  ...form('/international/nouveau-concours', writers, competitionForm),
  at('GET', '/international/concours/:slug', everybody(), showCompetition, steady),
  ...form('/international/concours/:slug/decompte', writers, countForm),
  ...form('/international/concours/:slug/correction', writers, competitionCorrection),
  ...form('/international/concours/:slug/decomptes/:id', writers, countWithdrawal),
];
