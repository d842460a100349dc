import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { withSelection } from '#kit/lists/rows.ts';
import { page } from '#kit/ui/page.tsx';
import { registerPermissions } from '../core/permissions.ts';
import { withdrawView } from '../saved-views/actions.ts';
import { viewRefusals } from '../saved-views/messages.ts';
import { actingOf } from './change.actions.ts';
import { tablePath } from './change.rules.ts';
import { changeNotice } from './history.page.tsx';
import { actorTable } from './list.page.tsx';
import { tableRefusals, tableWords } from './messages.ts';
import { saveTableView } from './views.actions.ts';
import { tableViews } from './views.queries.ts';

/** GET /territoire/acteurs */
export const showTable: Screen = async (visit) => {
  const w = inLang(tableWords, visit.lang);
  const table = await actorTable(visit);
  const search = table.address.slice(tablePath.length);
  const views = await tableViews(visit.ctx);
  const current = views.find((view) => `?${view.query}` === search);
  const tabs = [
    { path: tablePath, label: w.all, current: search === '' },
    ...views.map((view) => ({
      path: `${tablePath}?${view.query}`,
      label: view.name,
      current: view === current,
    })),
  ];
  return page(visit, {
    title: w.title,
    actions: [
      current ? (
        <viewDeletion.Form visit={visit} thing={current} about={current.name} />
      ) : (
        search !== '' && { path: `${tablePath}/vues/nouvelle${search}`, label: w.saveView }
      ),
      may(visit.viewer, registerPermissions, 'register.configure') && {
        path: '/territoire/colonnes/nouvelle',
        label: w.addColumn,
      },
      { path: `${tablePath}/historique`, label: w.history },
      { path: '/acteurs/imports/nouveau', label: w.import },
      { path: '/acteurs/nouveau', label: w.add, main: true },
    ],
    tabs: views.length > 0 ? tabs : undefined,
    body: (
      <div
        data-grid={visit.href(`${tablePath}/lignes.json${search}`)}
        data-save={visit.href(`${tablePath}/cellules.json`)}
      >
        {await changeNotice(visit, { query: search.slice(1) })}
        {await listView(visit, table)}
      </div>
    ),
  });
};

/** /territoire/acteurs/vues/nouvelle */
export const viewForm: ActScreens = actScreens({
  load: async (visit: Visit) => {
    const { address } = await actorTable(await withSelection(visit));
    return { address, query: address.slice(tablePath.length + 1) };
  },
  page: ({ lang }, { address, query }) => {
    const w = inLang(tableWords, lang);
    return {
      title: w.saveView,
      lead: w.saveViewLead,
      crumbs: [{ path: address, label: w.title }],
      hidden: { list: query },
      questions: [{ kind: 'text', name: 'name', label: w.viewName, hint: w.viewNameHint, maxlength: 100 }],
    };
  },
  act: async (visit, { query }, { form, once }) => {
    if (query.length > 2000) return refuse('VIEW_TOO_LONG' as const);
    const reader = new FormReader(form);
    const name = reader.result(reader.text('name', 100));
    return name.ok ? saveTableView(visit, { name: name.value, query }, once) : name;
  },
  refusals: tableRefusals,
});

/** POST /territoire/acteurs/vues/suppression */
export const viewDeletion: DeclaredForm<{ readonly id: string }> = declareForm({
  load: async (visit: Visit): Promise<{ readonly id: string }> => {
    actingOf(visit);
    return { id: (await visit.form()).text('view') };
  },
  form: ({ lang }, { id }) => ({
    path: `${tablePath}/vues/suppression`,
    hidden: { view: id },
    button: { label: tableWords.deleteView[lang], kind: 'quiet' },
  }),
  act: async ({ ctx }, { id }) => {
    const isOwn = (await tableViews(ctx)).some((view) => view.id === id);
    return isOwn ? withdrawView(ctx, id) : refuse('ALREADY_DONE' as const);
  },
  refusals: viewRefusals,
  back: () => tablePath,
});
