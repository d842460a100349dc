import type { Route } from '#kit/http/route.ts';
import { inSite } from './core/scope.page.ts';
import { guideRoutes } from './guides/routes.ts';
import { healthRoutes } from './health/routes.ts';
import { legalRoutes } from './legal/routes.ts';
import { menuRoutes } from './menu/routes.ts';
import { organisationRoutes } from './organisations/routes.ts';
import { ownPagesRoutes } from './own-pages/routes.ts';
import { pageViewRoutes } from './page-views/routes.ts';
import { pagesRoutes } from './pages/routes.ts';
import { postsRoutes } from './posts/routes.ts';
import { searchRoutes } from './search/routes.ts';
import { settingsRoutes } from './settings/routes.ts';
import { sharingRoutes } from './sharing/routes.ts';

export const siteRoutes: readonly Route[] = [
  ...pagesRoutes,
  ...menuRoutes,
  ...legalRoutes,
  ...guideRoutes,
  ...settingsRoutes,
  ...healthRoutes,
  ...organisationRoutes,
  ...postsRoutes,
  ...ownPagesRoutes,
  ...searchRoutes,
  ...sharingRoutes,
  ...pageViewRoutes,
].map((route) => ({ ...route, screen: inSite(route.screen) }));
