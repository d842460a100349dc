import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { sitePermissions } from '../core/permissions.ts';
import { addDocumentScreens, removeDocumentScreens, showDocument } from './documents.page.tsx';
import { addImageScreens, addPageScreens } from './forms.page.tsx';
import { changeOwnPage, showOwnPages } from './list.page.tsx';
import { newPagePath, pageListPath } from './paths.rules.ts';
import { showOwnPage, showOwnPageImage } from './public.page.tsx';

const writers = those(sitePermissions, 'post.write');

export const ownPagesRoutes: readonly Route[] = [
  at('GET', '/pages/:slug', everybody(), showOwnPage, { steady: true }),
  at('GET', '/pages/:slug/images/:id', everybody(), showOwnPageImage),
  at('POST', '/pages/:slug/images', writers, addImageScreens.post, { upload: true }),
  ...form('/pages/:slug/documents', writers, addDocumentScreens),
  at('GET', '/pages/:slug/documents/:id', everybody(), showDocument),
  ...form('/pages/:slug/documents/:id/retrait', writers, removeDocumentScreens),
  at('GET', pageListPath, writers, showOwnPages),
  at('POST', pageListPath, writers, changeOwnPage),
  at('POST', newPagePath, writers, addPageScreens.post, { upload: addPageScreens.upload }),
];
