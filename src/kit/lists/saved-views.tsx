// A team's saved views of a list, as tabs. They are stored by a higher module, which `site.listViews` reads.
import type { VNode } from 'preact';
import { inLang } from '../base/i18n.ts';
import type { ListView } from '../http/visit.ts';
import { Icon } from '../ui/icons/icon.tsx';
import type { ListHead } from '../ui/list-page.tsx';
import { listWords } from './messages.ts';
import type { ListProps } from './props.ts';
import { type ListQuery, readQuery, storedParameters, storedText, withParameters } from './query.ts';

/** The form that saves, renames, updates and deletes a view. */
export const viewFormPath = '/listes/vue';

export interface ViewParts extends Pick<ListHead, 'all' | 'views' | 'addView'> {
  /** The id of the view that is shown, changed or not. */
  readonly current: string | null;
  /** For the toolbar's menu. */
  readonly links: VNode | null;
}

export async function viewParts<Row>({ visit, list, query }: ListProps<Row>): Promise<ViewParts> {
  const w = inLang(listWords, visit.lang);
  const team = await visit.site.listViews?.(visit, list.path);
  const savedText = (one: ListQuery<Row>): string => storedText(list, { ...one, view: null });
  const shown = savedText(query);
  const isShown = (view: ListView): boolean =>
    savedText(readQuery(list, storedParameters(list, view.query))) === shown;
  const current =
    team?.views.find((view) => view.id === query.view) ??
    (shown === '' ? undefined : team?.views.find(isShown));
  const all = { path: list.path, label: w.all, current: !current };
  if (!team) return { all, views: [], addView: null, current: null, links: null };
  const form = (...more: [string, string][]): string => {
    const address = visit.href(list.path).replace(/^\/en(?=\/)/, '');
    return visit.href(withParameters(viewFormPath, [['liste', address], ['equipe', team.id], ...more]));
  };
  const isChanged = current !== undefined && !isShown(current);
  return {
    all,
    current: current?.id ?? null,
    views: team.views.map((view) => ({
      path: withParameters(list.path, [...storedParameters(list, view.query), ['onglet', view.id]]),
      label: view === current && isChanged ? w.changedView(view.name) : view.name,
      current: view === current,
    })),
    addView: (
      <a class="tool" href={form(['requete', shown])} aria-label={w.saveView} title={w.saveView}>
        <Icon name="plus" />
      </a>
    ),
    links: current ? (
      <div class="list-view-links">
        {isChanged && <a href={form(['vue', current.id], ['requete', shown])}>{w.updateView}</a>}
        <a href={form(['vue', current.id])}>{w.editView}</a>
      </div>
    ) : null,
  };
}
