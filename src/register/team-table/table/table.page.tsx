import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { withParameters } from '#kit/lists/query.ts';
import { page } from '#kit/ui/page.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { overviewWords } from '#register/actors/company-facts/messages.ts';
import type { OpenPanel } from '#register/actors/core/panel.page.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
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
