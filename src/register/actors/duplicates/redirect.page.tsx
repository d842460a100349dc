import { inLang } from '#kit/base/i18n.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { actorNames } from '../actors/lookup.queries.ts';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { addressedActor } from '../core/territory.queries.ts';
import { MergeNotice } from './history.component.tsx';
import { mergeActWords } from './merge.messages.ts';
import { mergeHistory } from './merges.queries.ts';

/**
 * The one rule of the addresses of a profile: under the slug of a merged one, what is asked to be shown leads on to the same address of
 * the profile that stands, and what is posted writes nothing. Who wrote a form read one profile, and an act is about what was read.
 * `shown`: whether the address that is posted to is also one that can be looked at.
 */
export function leadOn(screen: Screen, shown: boolean): Screen {
  return async (visit) => {
    const asked = visit.params['slug'] ?? '';
    const slug = asked.replace(/\.json$/, '');
    const { survivor } = await addressedActor(visit, slug);
    if (survivor === null) return screen(visit);
    const rest = visit.path.slice(`/acteurs/${slug}`.length);
    if (visit.request.method === 'POST') return refused(visit, survivor, slug, shown ? rest : '');
    return moved(addressOn(visit, survivor, slug, rest));
  };
}

/** Says that somebody came by the address of a merged profile; nothing for who did not. */
export async function movedNotice(visit: Visit, slug: string) {
  if (visit.url.searchParams.get('de') === null) return null;
  return <MergeNotice visit={visit} merges={await mergeHistory(visit.ctx, slug)} />;
}

function addressOn(visit: Visit, survivor: string, from: string, rest: string): string {
  const query = new URLSearchParams(visit.url.search);
  // A file tells nobody where they came from.
  if (!rest.endsWith('.json')) query.set('de', from);
  return visit.href(`/acteurs/${survivor}${rest}${query.size > 0 ? `?${query}` : ''}`);
}

/** For now only: a merge may be undone, and the address be its own again, so nobody is told to forget it (307, RFC 9110 §15.4.8). */
function moved(location: string): Response {
  return new Response(null, {
    status: 307,
    headers: { location, 'access-control-allow-origin': '*' },
  });
}

async function refused(visit: Visit, survivor: string, from: string, rest: string): Promise<Response> {
  const w = inLang(mergeActWords, visit.lang);
  const name = (await actorNames(visit.ctx, [survivor])).get(survivor) ?? survivor;
  return page(visit, {
    title: w.mergedMeanwhile,
    status: 409,
    heading: {},
    crumbs: directoryCrumbs(visit.lang),
    body: (
      <Notice kind="warning" role="alert" text={w.nothingWritten}>
        <p>
          <a href={addressOn(visit, survivor, from, rest)}>
            <bdi>{w.openInstead(name)}</bdi>
          </a>
        </p>
      </Notice>
    ),
  });
}
