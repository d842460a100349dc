import type { BasemapStyle } from '#kit/http/basemap.ts';
import { withTilesFrom } from '#kit/http/online-maps.ts';
import type { Route } from '#kit/http/route.ts';
import type { Visit } from '#kit/http/visit.ts';
import { isMapOnline } from '#register/actors/places/ground.queries.ts';
import { planIgn } from '#register/actors/places/online.rules.ts';

/** IGN's base map, where the territory has switched the online services on. The instance's own archive comes first. */
export async function onlineBasemap({ ctx, site }: Visit): Promise<BasemapStyle | null> {
  return site.basemap === null && site.onlineMaps && (await isMapOnline(ctx))
    ? planIgn(site.onlineMaps)
    : null;
}

const mapPages = ['/acteurs/carte', '/integrer/carte'];

/** Lets the pages that show the map, and no other, load the tiles of that base map. */
export function allowingTiles(route: Route): Route {
  if (route.path !== '/acteurs/carte' && route.path !== '/integrer/:picture') return route;
  return {
    ...route,
    screen: async (visit) => {
      const response = await route.screen(visit);
      const basemap = mapPages.includes(visit.path) ? await onlineBasemap(visit) : null;
      return basemap ? withTilesFrom(response, basemap.tiles) : response;
    },
  };
}
