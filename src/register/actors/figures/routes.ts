import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { figurePermissions } from '../core/permissions.ts';
import { figureWithdrawal, showActorFigures } from './actor-figures.page.tsx';
import { indicatorForm, indicatorWithdrawal, showIndicators, topicCorrection } from './indicators.page.tsx';
import { figureForm } from './new-figure.page.tsx';

const steady = { steady: true } as const;
const define = those(figurePermissions, 'indicator.define');
const enter = those(figurePermissions, 'figure.enter');

export const figuresRoutes: readonly Route[] = [
  at('GET', '/acteurs/indicateurs', everybody(), showIndicators, steady),
  ...form('/acteurs/indicateurs/nouveau', define, indicatorForm),
  at('POST', '/acteurs/indicateurs/:code/retrait', define, indicatorWithdrawal.postOn(showIndicators)),
  at('POST', '/acteurs/indicateurs/:code/sujet', define, topicCorrection.postOn(showIndicators)),
  at('GET', '/acteurs/:slug/chiffres', everybody(), showActorFigures, steady),
  ...form('/acteurs/:slug/chiffres/nouveau', enter, figureForm),
  at('POST', '/acteurs/:slug/chiffres/:id/retrait', enter, figureWithdrawal.postOn(showActorFigures)),
];
