import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { figurePermissions } from '../core/permissions.ts';
import {
  factForm,
  postFactWithdrawal,
  showFacts,
  showFactsCsv,
  showFactsSchema,
  showManagedFacts,
} from './facts.page.tsx';
import { showOverview } from './overview.page.tsx';
import { answerForm, proposalForm } from './requests.page.tsx';

const team = those(figurePermissions, 'figure.enter');
const steady = { steady: true } as const;

export const companyFactsRoutes: readonly Route[] = [
  at('GET', '/acteurs/:slug/faits', everybody(), showFacts, steady),
  at('GET', '/acteurs/:slug/faits/gestion', team, showManagedFacts),
  ...form('/acteurs/:slug/faits/nouveau', team, factForm),
  at('POST', '/acteurs/:slug/faits/:id/retrait', team, postFactWithdrawal),
  ...form('/acteurs/:slug/correction/:token/faits', everybody(), proposalForm),
  at('GET', '/acteurs/faits-entreprises', team, showOverview),
  at('GET', '/acteurs/faits-entreprises.csv', everybody(), showFactsCsv, steady),
  at('GET', '/acteurs/faits-entreprises.schema.json', everybody(), showFactsSchema, steady),
  ...form('/acteurs/faits-entreprises/demandes/:id', team, answerForm),
];
