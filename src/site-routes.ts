import type { Gate, Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from './route-line.ts';
import { sitePermissions } from './site/permissions.ts';
import { identityScreens } from './site/screens/edit-identity.ts';
import { headingScreens, removalScreens, sectionScreens, showEditor } from './site/screens/edit-page.tsx';
import { settingsScreens } from './site/screens/edit-settings.ts';
import { inSite } from './site/screens/in-site.ts';
import { setUpScreens } from './site/screens/set-up.tsx';
import { showAccessibility } from './site/screens/show-accessibility.tsx';
import { showFeed } from './site/screens/show-feed.ts';
import { showLogo } from './site/screens/show-logo.ts';
import { showPage } from './site/screens/show-page.tsx';
import { showPost } from './site/screens/show-post.tsx';
import { showPosts } from './site/screens/show-posts.tsx';
import { showTerritories } from './site/screens/show-territories.tsx';
import { postScreens, republishScreens, unpublishScreens } from './site/screens/write-post.ts';

const steady = { steady: true } as const;
const writers = those(sitePermissions, 'post.write');

function editorRoutes(base: string, gate: Gate): Route[] {
  return [
    at('GET', base, gate, showEditor),
    ...form(`${base}/en-tete`, gate, headingScreens),
    ...form(`${base}/ajouter/:kind`, gate, sectionScreens),
    ...form(`${base}/sections/:section`, gate, sectionScreens),
    ...form(`${base}/sections/:section/retrait`, gate, removalScreens),
  ];
}

export const siteRoutes: readonly Route[] = [
  at('GET', '/', everybody(), showPage('home'), steady),
  at('GET', '/programme', everybody(), showPage('programme'), steady),
  at('GET', '/territoire', everybody(), showPage('territory'), steady),
  at('GET', '/mentions-legales', everybody(), showPage('legal'), steady),
  at('GET', '/confidentialite', everybody(), showPage('privacy'), steady),
  at('GET', '/accessibilite', everybody(), showAccessibility, steady),
  at('GET', '/territoires', everybody(), showTerritories, steady),
  at('GET', '/logos/:hash', everybody(), showLogo),
  at('GET', '/actualites', everybody(), showPosts, steady),
  at('GET', '/actualites.atom', everybody(), showFeed, steady),
  ...form('/actualites/nouvelle', writers, postScreens),
  at('GET', '/actualites/:slug', everybody(), showPost, steady),
  ...form('/actualites/:slug/modifier', writers, postScreens),
  ...form('/actualites/:slug/depublier', writers, unpublishScreens),
  ...form('/actualites/:slug/republier', writers, republishScreens),
  ...form('/installation/:token', everybody(), setUpScreens),
  ...form('/site/reglages', those(sitePermissions, 'settings.edit'), settingsScreens),
  ...form('/territoire/identite', those(sitePermissions, 'identity.edit'), identityScreens),
  ...editorRoutes('/territoire/pages/:page', those(sitePermissions, 'page.edit')),
  ...editorRoutes('/site/pages/:page', those(sitePermissions, 'instance_page.edit')),
].map((route) => ({ ...route, screen: inSite(route.screen) }));
