import type { Route } from '#kit/http/route.ts';
import { at, those } from '#kit/http/route-line.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { showApplications } from './list.page.tsx';

/** The zip, the notes and the forms of a selection are mounted from `grantDeskKind`. */
export const grantDeskRoutes: readonly Route[] = [
  at('GET', '/financements/dossiers', those(fundingPermissions, 'applications.list'), showApplications),
];
