import type { Route } from '#kit/http/route.ts';
import { at, those } from '#kit/http/route-line.ts';
import { memberPermissions } from '../core/permissions.ts';
import {
  downloadRefused,
  downloadTemplate,
  postImport,
  postImportConfirmation,
  showImport,
} from './import.page.tsx';
import { postRenewal, postRenewalConfirmation, showRenewal } from './renewal.page.tsx';

const keep = those(memberPermissions, 'members.keep');

export const memberImportRoutes: readonly Route[] = [
  at('GET', '/conseil/membres/modele.csv', keep, downloadTemplate),
  at('GET', '/conseil/membres/import', keep, showImport),
  at('POST', '/conseil/membres/import', keep, postImport, { upload: true }),
  at('POST', '/conseil/membres/import/confirmation', keep, postImportConfirmation),
  at('POST', '/conseil/membres/import/refus', keep, downloadRefused),
  at('GET', '/conseil/membres/renouvellement', keep, showRenewal),
  at('POST', '/conseil/membres/renouvellement', keep, postRenewal, { upload: true }),
  at('POST', '/conseil/membres/renouvellement/confirmation', keep, postRenewalConfirmation),
];
