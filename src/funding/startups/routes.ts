import type { Route } from '#kit/http/route.ts';
import { those } from '#kit/http/route-line.ts';
import { unstoredImportRoutes } from '#kit/imports/unstored-routes.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { startupsImport } from './import.page.tsx';

export const startupRoutes: readonly Route[] = unstoredImportRoutes(
  '/financements/dossiers/:id/start-up',
  those(fundingPermissions, 'funding.apply'),
  startupsImport,
);
