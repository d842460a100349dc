import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { sitePermissions } from '../core/permissions.ts';
import { addDocumentScreens, removeDocumentScreens, showDocument } from './documents.page.tsx';
import { changeOwnPage, showOwnPageImage } from './forms.page.tsx';
import { pageListPath } from './paths.rules.ts';

const writers = those(sitePermissions, 'post.write');

export const ownPagesRoutes: readonly Route[] = [
  at('GET', '/pages/:slug/images/:id', everybody(), showOwnPageImage),
  ...form('/pages/:slug/documents', writers, addDocumentScreens),
  at('GET', '/pages/:slug/documents/:id', everybody(), showDocument),
  ...form('/pages/:slug/documents/:id/retrait', writers, removeDocumentScreens),
  at('POST', pageListPath, writers, changeOwnPage),
];
