import { redirect } from '#kit/http/answers.ts';
import type { Screen } from '#kit/http/visit.ts';
import { actingOf } from '../table/change.actions.ts';
import { type OriginId, originPath } from './decision.rules.ts';
import { views } from './lists.page.tsx';

/** What the origins' own forms and searches report after a redirection. */
const carried = ['q', 'type', 'decision', 'fait', 'n', 'lot', 'enregistre', 'import'];

/** Leads from a queue's former address to the inbox, filtered on its origin. */
export function toInbox(origin: OriginId): Screen {
  return async (visit) => {
    actingOf(visit);
    const query = visit.url.searchParams;
    const kept = new URLSearchParams([...query].filter(([name]) => carried.includes(name)));
    const isAside =
      query.has('ecartees') ||
      query.get('groupe') === 'later' ||
      /^(plus-tard|distinctes)$/.test(query.get('voir') ?? '');
    if (isAside) kept.set('vue', views.aside);
    const path = originPath(origin, visit.params['id'] ?? query.get('ligne') ?? undefined);
    return redirect(visit, kept.size === 0 ? path : `${path}&${kept}`);
  };
}

/** The inbox filtered on an origin, to show why one of that origin's own forms was refused. */
export function inInbox(show: Screen, origin: OriginId): Screen {
  return (visit) => show({ ...visit, url: new URL(`?origine=${origin}`, visit.url) });
}
