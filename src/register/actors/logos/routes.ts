import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { registerPermissions } from '../core/permissions.ts';
import { batchForm } from './batch.page.tsx';
import { logoForm, logoProposalForm, showActorLogo } from './logos.page.tsx';
import { downloadPath } from './rules.ts';
import { batchUploadForm, postDownload } from './start.page.tsx';

const edit = those(registerPermissions, 'actor.edit');

export const logoRoutes: readonly Route[] = [
  at('GET', '/logos/acteurs/:hash', everybody(), showActorLogo),
  ...form('/acteurs/:slug/logo', edit, logoForm),
  ...form('/acteurs/:slug/correction/:token/logo', everybody(), logoProposalForm),
  ...form('/territoire/logos/import', edit, batchUploadForm, { job: true }),
  ...form('/territoire/logos/import/:id', edit, batchForm, { job: true }),
  at('POST', downloadPath, edit, postDownload, { job: true }),
];
