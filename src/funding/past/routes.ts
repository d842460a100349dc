import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import { storedImportRoutes } from '#kit/imports/stored-routes.tsx';
import { fundingPermissions } from '../model/rights.rules.ts';
import { awardsImport } from './import.page.tsx';
import { contactForm } from './invitation.page.ts';

const importers = those(fundingPermissions, 'awards.import');

export const pastRoutes: readonly Route[] = [
  ...storedImportRoutes('/financements/enveloppes/:slug/imports', importers, awardsImport),
  ...form('/financements/dossiers/:id/invitation', those(fundingPermissions, 'envelope.manage'), contactForm),
];
