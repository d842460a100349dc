import type { Route } from '#kit/http/route.ts';
import { at, everybody } from '#kit/http/route-line.ts';
import { showSearchFeed } from './feed.page.ts';
import { followForm } from './form.page.tsx';
import { postFollowLink, showFollowLink } from './link.page.tsx';
import { feedPath, followPath } from './rules.ts';

export const followingRoutes: readonly Route[] = [
  at('GET', feedPath, everybody(), showSearchFeed, { steady: true }),
  at('GET', followPath, everybody(), followForm.show),
  at('POST', followPath, everybody(), followForm.post, { mailsStrangers: true }),
  at('GET', `${followPath}/:token`, everybody(), showFollowLink),
  at('POST', `${followPath}/:token`, everybody(), postFollowLink),
];
