import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { type ClaimFound, findClaim } from './corrections.queries.ts';

export async function claimOf({ ctx, params: { slug = '', token = '' } }: Visit): Promise<ClaimFound> {
  return found(/^[a-z0-9-]+$/.test(slug) ? await findClaim(ctx.db, slug, token, ctx.now()) : null);
}

export function claimPath({ params }: Visit): string {
  return `/acteurs/${params['slug']}/correction/${params['token']}`;
}

/** A used or expired link goes to the page that says so. The address is a secret: it is neither cached nor indexed. */
export function behindOpenLink({ upload, show, post }: ActScreens): ActScreens {
  const guard =
    (screen: Screen): Screen =>
    async (visit) => {
      const isOpen = (await claimOf(visit)).door === 'open';
      const response = isOpen ? await screen(visit) : redirect(visit, claimPath(visit));
      response.headers.set('cache-control', 'private, no-store');
      response.headers.set('x-robots-tag', 'noindex');
      return response;
    };
  return { upload, show: guard(show), post: guard(post) };
}
