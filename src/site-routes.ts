import type { Route } from '#kit/http/route.ts';
import { showTerritory } from './register/screens/show-territory.tsx';
import { at, everybody, those } from './route-line.ts';
import { sitePermissions } from './site/permissions.ts';
import { showAccessibility } from './site/screens/show-accessibility.tsx';
import { showFeed } from './site/screens/show-feed.ts';
import { showHome } from './site/screens/show-home.tsx';
import { showPost } from './site/screens/show-post.tsx';
import { showPosts } from './site/screens/show-posts.tsx';
import { showProgramme } from './site/screens/show-programme.tsx';
import { postPostForm, showPostForm } from './site/screens/write-post.tsx';

const steady = { steady: true } as const;

export const siteRoutes: readonly Route[] = [
  at('GET', '/', everybody(), showHome, steady),
  at('GET', '/programme', everybody(), showProgramme, steady),
  at('GET', '/accessibilite', everybody(), showAccessibility, steady),
  at('GET', '/actualites', everybody(), showPosts, steady),
  at('GET', '/actualites.atom', everybody(), showFeed, steady),
  at('GET', '/actualites/nouvelle', those(sitePermissions, 'post.write'), showPostForm),
  at('POST', '/actualites/nouvelle', those(sitePermissions, 'post.write'), postPostForm),
  at('GET', '/actualites/:slug', everybody(), showPost, steady),
  at('GET', '/territoire', everybody(), showTerritory, steady),
];
