import type { Route } from '#kit/http/route.ts';
import { at, those } from '#kit/http/route-line.ts';
import { unstoredImportRoutes } from '#kit/imports/unstored-routes.ts';
import { memberPermissions } from '../core/permissions.ts';
import { confirmImport, confirmRenewal } from './confirmation.page.ts';
import { downloadTemplate, importPath, membersImport } from './import.page.tsx';
import { renewal, renewalPath } from './renewal.page.tsx';

const keep = those(memberPermissions, 'members.keep');

export const memberImportRoutes: readonly Route[] = [
  at('GET', '/conseil/membres/modele.csv', keep, downloadTemplate),
  ...unstoredImportRoutes(importPath, keep, membersImport, confirmImport),
  ...unstoredImportRoutes(renewalPath, keep, renewal, confirmRenewal),
];
