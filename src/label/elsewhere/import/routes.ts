import type { Route } from '#kit/http/route.ts';
import { at, those } from '#kit/http/route-line.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { postConfirmation, showImport } from './preview.page.tsx';
import { uploadForm } from './upload.page.ts';

const lead = those(labelPermissions, 'candidature.open');

export const importRoutes: readonly Route[] = [
  at('GET', '/candidatures/import', lead, showImport),
  at('POST', '/candidatures/import', lead, uploadForm.post, { upload: true, unconfirmed: true }),
  at('POST', '/candidatures/import/confirmation', lead, postConfirmation),
];
