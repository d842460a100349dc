import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { callForm } from './form.page.tsx';
import { questionnaireScreens } from './questionnaire.page.ts';
import { reportFormScreens } from './report-form.page.tsx';
import { correctionForm, downloadRules, rulesForm } from './versions.page.ts';

const manager = those(fundingPermissions, 'envelope.manage');

export const callRoutes: readonly Route[] = [
  ...form('/financements/enveloppes/:slug/appel', manager, callForm),
  ...form('/financements/appels/:slug/modification', manager, correctionForm),
  ...form('/financements/appels/:slug/questionnaire', manager, questionnaireScreens),
  ...form('/financements/appels/:slug/rapport', manager, reportFormScreens),
  ...form('/financements/appels/:slug/reglement', manager, rulesForm),
  at('GET', '/financements/appels/:slug/reglement.pdf', everybody(), downloadRules),
];
