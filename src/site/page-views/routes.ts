import type { Route } from '#kit/http/route.ts';
import { at, those } from '#kit/http/route-line.ts';
import { sitePermissions } from '../core/permissions.ts';
import { viewsPath } from './counter.rules.ts';
import { countingForm, showViews } from './page.tsx';

const team = those(sitePermissions, 'views.keep');

export const pageViewRoutes: readonly Route[] = [
  at('GET', viewsPath, team, showViews),
  at('POST', viewsPath, team, countingForm.postOn(showViews)),
];
