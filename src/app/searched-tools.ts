import { admits } from '#kit/http/route.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Link, MandateTools } from '#kit/http/workspace.ts';
import { routes } from './routes.ts';
import { underMandate } from './workspace.ts';
import { cachedTools } from './workspace-menu.ts';

/** What the search box looks in, for each of the person's mandates. */
export function toolsOf(visit: Visit): Promise<MandateTools[]> {
  const { territory, council, ...ctx } = visit.ctx;
  const person = visit.person ?? visit.viewer;
  return Promise.all(
    person.mandates.map(async (mandate): Promise<MandateTools> => {
      const under = await underMandate(ctx, person, mandate);
      const isAdmitted = ({ path }: Link): boolean =>
        routes.some(
          (route) =>
            route.method === 'GET' &&
            route.path === path.split(/[?#]/)[0] &&
            admits(route.gate, under.viewer),
        );
      return {
        mandate,
        tools: await cachedTools(under),
        admitted: (links) => under.prefixed(links.filter(isAdmitted)),
      };
    }),
  );
}
