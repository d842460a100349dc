import { createQueue } from '#kit/http/in-turn.ts';
import type { Route } from '#kit/http/route.ts';
import { at, everybody } from '#kit/http/route-line.ts';
import { showChampionPicture } from './champion-picture.page.ts';
import { showOembed } from './oembed.page.ts';
import { showPreview, showRobots, showSitemap } from './page.ts';

export const sharingRoutes: readonly Route[] = [
  at('GET', '/robots.txt', everybody(), showRobots),
  at('GET', '/sitemap.xml', everybody(), createQueue()(showSitemap), { steady: true }),
  at('GET', '/oembed', everybody(), showOembed, { open: 'called' }),
  at('GET', '/apercu.png', everybody(), showPreview),
  at('GET', '/champions/cohortes/:slug/entreprises/:company/champion.png', everybody(), showChampionPicture),
];
