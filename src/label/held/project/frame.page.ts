import type { Route } from '#kit/http/route.ts';

/** A page of the project has none of the application's steps, which its path would give it. */
export function withoutSteps(route: Route): Route {
  return {
    ...route,
    screen: (visit) => {
      const { record: _, ...site } = visit.site;
      return route.screen({ ...visit, site });
    },
  };
}
