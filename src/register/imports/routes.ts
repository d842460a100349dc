import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { figurePermissions, importPermissions } from '../core/permissions.ts';
import { postColumns, showColumns } from './columns.page.tsx';
import { downloadRefused, postAbandon, postApplication, postUndo, showImport } from './detail.page.tsx';
import { previewForm, showTemplate, uploadForm } from './facts.page.tsx';
import { showImports } from './list.page.tsx';
import { postNewImport, postSource, showNewImport } from './upload.page.tsx';

const keep = those(importPermissions, 'import.keep');
const enter = those(figurePermissions, 'figure.enter');

export const importsRoutes: readonly Route[] = [
  at('GET', '/acteurs/imports', keep, showImports),
  at('GET', '/acteurs/imports/nouveau', keep, showNewImport),
  at('POST', '/acteurs/imports/nouveau', keep, postNewImport, { upload: true, unconfirmed: true }),
  at('POST', '/acteurs/imports/source', keep, postSource, { unconfirmed: true }),
  at('GET', '/acteurs/imports/:id', keep, showImport),
  at('GET', '/acteurs/imports/:id/colonnes', keep, showColumns),
  at('POST', '/acteurs/imports/:id/colonnes', keep, postColumns, { unconfirmed: true }),
  at('POST', '/acteurs/imports/:id/application', keep, postApplication),
  at('POST', '/acteurs/imports/:id/annulation', keep, postUndo),
  at('POST', '/acteurs/imports/:id/abandon', keep, postAbandon),
  at('GET', '/acteurs/imports/:id/refus.csv', keep, downloadRefused),
  at('GET', '/acteurs/faits-entreprises/modele.csv', enter, showTemplate),
  ...form('/acteurs/faits-entreprises/import', enter, uploadForm, { unconfirmed: true }),
  ...form('/acteurs/faits-entreprises/import/:id', enter, previewForm),
];
