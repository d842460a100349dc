import type { Route } from '#kit/http/route.ts';
import { at, those } from '#kit/http/route-line.ts';
import { sitePermissions } from '../core/permissions.ts';
import { downloadTechnicalGuide, showTechnicalGuide, technicalPath } from './technical.page.tsx';

export const guideRoutes: readonly Route[] = [
  at('GET', technicalPath, those(sitePermissions, 'settings.edit'), showTechnicalGuide),
  at('GET', `${technicalPath}.pdf`, those(sitePermissions, 'settings.edit'), downloadTechnicalGuide),
];
