import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { directoryPermissions } from '../core/permissions.ts';
import { downloadTestPage, letterheadForm } from './page.tsx';

const editors = those(directoryPermissions, 'letterhead.edit');

export const letterheadRoutes: readonly Route[] = [
  ...form('/reglages/en-tete/:slug', editors, letterheadForm),
  at('GET', '/reglages/en-tete/:slug/essai.pdf', editors, downloadTestPage),
];
