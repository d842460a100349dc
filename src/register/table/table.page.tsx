import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { storedText, withParameters } from '#kit/lists/query.ts';
import { withSelection } from '#kit/lists/rows.ts';
import { page } from '#kit/ui/page.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { overviewWords } from '../company-facts/messages.ts';
import type { OpenPanel } from '../core/panel.page.ts';
import { registerPermissions } from '../core/permissions.ts';
import { withdrawView } from '../saved-views/actions.ts';
import { listViewForm } from '../saved-views/list-views.page.ts';
import { readListViews } from '../saved-views/list-views.queries.ts';
import { listViewWords, viewRefusals } from '../saved-views/messages.ts';
import { actingOf } from './change.actions.ts';
import { tablePath } from './change.rules.ts';
import { gridData } from './grid-data.component.tsx';
import { changeNotice } from './history.page.tsx';
import { actorTable, tableSource } from './list.page.tsx';
import { tableWords } from './messages.ts';
import { leftHiddenNotice } from './visibility/left-hidden.page.tsx';

/** GET /territoire/acteurs */
export const showTable = async (visit: Visit, open?: OpenPanel): Promise<Response> => {
  const w = inLang(tableWords, visit.lang);
  const table = await actorTable(visit);
  const panel = async (key: string) => (open && /^\d{1,9}$/.test(key) ? open({ rank: Number(key) }) : null);
  const search = table.address.slice(tablePath.length);
  return page(visit, {
    title: w.title,
    actions: [
      newColumnAction(visit, table.address),
      { path: `${tablePath}/historique`, label: w.history },
      { path: '/acteurs/faits-entreprises', label: overviewWords.title[visit.lang] },
      { path: '/acteurs/imports/nouveau', label: w.import },
      { path: '/acteurs/nouveau', label: w.add, main: true },
    ],
    body: (
      <div data-grid="">
        {await changeNotice(visit, { query: search.slice(1) })}
        {await leftHiddenNotice(visit)}
        {
          await listView(
            visit,
            { ...table, ...(open && { panel }) },
            { aboveRows: () => gridData(visit, tableSource(visit, table)) },
          )
        }
      </div>
    ),
  });
};

/** The form comes back to this view. */
export function newColumnAction({ viewer, lang }: Visit, view: string): PageAction {
  const path = withParameters('/territoire/colonnes/nouvelle', [['retour', view]]);
  return (
    may(viewer, registerPermissions, 'register.configure') && { path, label: tableWords.addColumn[lang] }
  );
}

/** /territoire/acteurs/vues/nouvelle: the released address of the form that every list now shares. */
export const viewForm: ActScreens = listViewForm(async (visit) => {
  const table = await actorTable(await withSelection(visit));
  const query = storedText(table, table.query);
  const teamId = actingOf(visit).organisationId;
  return { teamId, path: tablePath, address: tablePath, query, hidden: { list: query } };
});

/** POST /territoire/acteurs/vues/suppression: released, and no page leads to it. */
export const viewDeletion: DeclaredForm<{ readonly id: string }> = declareForm({
  load: async (visit: Visit): Promise<{ readonly id: string }> => {
    actingOf(visit);
    return { id: (await visit.form()).text('view') };
  },
  form: ({ lang }, { id }) => ({
    path: `${tablePath}/vues/suppression`,
    hidden: { view: id },
    button: listViewWords.delete[lang],
  }),
  act: async (visit, { id }) => {
    const views = await readListViews(visit.ctx, { teamId: actingOf(visit).organisationId, path: tablePath });
    return views.some((view) => view.id === id)
      ? withdrawView(visit.ctx, id)
      : refuse('ALREADY_DONE' as const);
  },
  refusals: viewRefusals,
  back: () => tablePath,
});
