import { letterKinds, templatesPath } from '#intake/public.ts';
import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { bulkPaths } from '../model/paths.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { withdrawalsForm } from '../refusal-withdrawals/forms.page.tsx';
import { bulkForm } from './bulk.page.tsx';
import { showResults } from './results.page.tsx';
import { kindSlugs, resultsPath } from './rules.ts';
import { deletion, newTemplateForm, showTemplates, templateForm } from './templates.page.tsx';

const managers = those(fundingPermissions, 'envelope.manage');
const editors = those(fundingPermissions, 'templates.edit');

export const decisionRoutes: readonly Route[] = [
  ...letterKinds.flatMap((kind) => [
    ...form(bulkPaths[kind], managers, bulkForm(kind)),
    ...form(`${templatesPath}/${kindSlugs[kind]}`, editors, newTemplateForm(kind)),
  ]),
  ...form(bulkPaths.refusalWithdrawal, managers, withdrawalsForm),
  at('GET', `${resultsPath}/:id`, managers, showResults),
  at('GET', templatesPath, editors, showTemplates),
  ...form(`${templatesPath}/:id`, editors, templateForm),
  at('POST', `${templatesPath}/:id/suppression`, editors, deletion.postOn(showTemplates)),
];
