import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { figurePermissions, importPermissions } from '#register/actors/core/permissions.ts';
import { postColumns, showColumns } from './columns.page.tsx';
import { downloadRefused, postAbandon, postApplication, postUndo, showImport } from './detail.page.tsx';
import { previewForm, showPreview, showTemplate, uploadForm } from './facts.page.tsx';
import { showImports } from './list.page.tsx';
import { postNewImport, postSource, showNewImport } from './upload.page.tsx';

const keep = those(importPermissions, 'import.keep');
const enter = those(figurePermissions, 'figure.enter');
const job = { job: true };
const step = { ...job, unconfirmed: true };

export const importsRoutes: readonly Route[] = [
  at('GET', '/acteurs/imports', keep, showImports),
  at('GET', '/acteurs/imports/nouveau', keep, showNewImport),
  at('POST', '/acteurs/imports/nouveau', keep, postNewImport, { ...step, upload: true }),
  at('POST', '/acteurs/imports/source', keep, postSource, step),
  at('GET', '/acteurs/imports/:id', keep, showImport),
  at('GET', '/acteurs/imports/:id/colonnes', keep, showColumns, job),
  at('POST', '/acteurs/imports/:id/colonnes', keep, postColumns, step),
  at('POST', '/acteurs/imports/:id/application', keep, postApplication, job),
  at('POST', '/acteurs/imports/:id/annulation', keep, postUndo, job),
  at('POST', '/acteurs/imports/:id/abandon', keep, postAbandon),
  at('GET', '/acteurs/imports/:id/refus.csv', keep, downloadRefused),
  at('GET', '/acteurs/faits-entreprises/modele.csv', enter, showTemplate),
  ...form('/acteurs/faits-entreprises/import', enter, uploadForm, step),
  at('GET', '/acteurs/faits-entreprises/import/:id', enter, showPreview, job),
  at('POST', '/acteurs/faits-entreprises/import/:id', enter, previewForm.post, job),
];
