import type { Route } from '#kit/http/route.ts';
import { at, those } from '#kit/http/route-line.ts';
import { linkPermissions } from '../core/permissions.ts';
import { linkForm, linkWithdrawal, showLinks } from './links.page.tsx';
import { showSites, siteForm, siteWithdrawal } from './sites.page.tsx';

const keepLinks = those(linkPermissions, 'link.keep');

export const linksRoutes: readonly Route[] = [
  at('GET', '/acteurs/:slug/liens', keepLinks, showLinks),
  at('POST', '/acteurs/:slug/liens', keepLinks, linkForm.postOn(showLinks)),
  at('POST', '/acteurs/:slug/liens/:id/retrait', keepLinks, linkWithdrawal.postOn(showLinks)),
  at('GET', '/acteurs/:slug/implantations', keepLinks, showSites),
  at('POST', '/acteurs/:slug/implantations', keepLinks, siteForm.postOn(showSites)),
  at('POST', '/acteurs/:slug/implantations/:id/retrait', keepLinks, siteWithdrawal.postOn(showSites)),
];
