import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { letterKinds } from '../agreements/template.rules.ts';
import { bulkPaths, templatesPath } from '../model/paths.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { withdrawalsForm } from '../refusal-withdrawals/forms.page.tsx';
import { bulkForm } from './bulk.page.tsx';
import { showResults } from './results.page.tsx';
import { kindSlugs, resultsPath } from './rules.ts';
import { deletion, newTemplateForm, showTemplates, templateForm } from './templates.page.tsx';

const managers = those(fundingPermissions, 'envelope.manage');

export const decisionRoutes: readonly Route[] = [
  ...letterKinds.flatMap((kind) => [
    ...form(bulkPaths[kind], managers, bulkForm(kind)),
    ...form(`${templatesPath}/${kindSlugs[kind]}`, managers, newTemplateForm(kind)),
  ]),
  ...form(bulkPaths.refusalWithdrawal, managers, withdrawalsForm),
  at('GET', `${resultsPath}/:id`, managers, showResults),
  at('GET', templatesPath, managers, showTemplates),
  ...form(`${templatesPath}/:id`, managers, templateForm),
  at('POST', `${templatesPath}/:id/suppression`, managers, deletion.postOn(showTemplates)),
];
