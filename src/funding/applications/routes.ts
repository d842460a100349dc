import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { invitationForm, requestForm } from './apply.page.tsx';
import { showCall, showCalls } from './list.page.tsx';
import { applicationsList, awardsList, showApplications, showAwards } from './lists.page.tsx';

const steady = { steady: true } as const;
const concerned = those(fundingPermissions, 'applications.list');
const writers = those(fundingPermissions, 'applicants.write');

export const applicationRoutes: readonly Route[] = [
  at('GET', '/financements/appels', everybody(), showCalls, steady),
  at('GET', '/financements/appels/:slug', everybody(), showCall, steady),
  ...form('/financements/appels/:slug/demande', those(fundingPermissions, 'funding.apply'), requestForm),
  ...form(
    '/financements/appels/:slug/invitation',
    those(fundingPermissions, 'envelope.manage'),
    invitationForm,
  ),
  at('GET', '/financements/dossiers', concerned, showApplications),
  ...listRoutes('/financements/dossiers', { readers: concerned, writers, load: applicationsList }),
  at('GET', '/financements/aides', concerned, showAwards),
  ...listRoutes('/financements/aides', { readers: concerned, writers, load: awardsList }),
];
