import type { VNode } from 'preact';
import { counted } from '#kit/base/grammar.ts';
import { inLang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { refuse } from '#kit/base/result.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { fieldColumns } from '#kit/lists/field-column.ts';
import { inviteAction, type List } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { listWords } from '#kit/lists/messages.ts';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { page } from '#kit/ui/page.tsx';
import { mailStatusColumn } from '#people/parts.tsx';
import { type OpenPanel, withPanel } from '#register/actors/core/panel.page.ts';
import { deleteRows } from './actions.ts';
import { deletedPath, deletionNotice } from './deleted.page.tsx';
import { contactExportNames } from './export-names.rules.ts';
import { contactFields } from './fields.rules.ts';
import { isTeam } from './forms.page.tsx';
import { contactRefusals, contactWords, deletedWords } from './messages.ts';
import { mailStatusPath, personsPath, refusalsImportPath } from './paths.rules.ts';
import { type Contact, contactName, readContacts } from './queries.ts';

const path = '/territoire/contacts';

export async function contactList(
  visit: Visit,
): Promise<List<Contact> & { readonly rows: readonly Contact[] }> {
  if (!isTeam(visit)) throw new Stop('NOT_FOUND');
  const w = inLang(contactWords, visit.lang);
  const { name, firstName, main, ...others } = fieldColumns(contactFields, visit.lang);
  const rows = await readContacts(visit.ctx, 'all');
  return {
    path,
    title: w.title,
    fileName: 'contacts',
    exportNames: contactExportNames,
    count: (count) => counted(count, visit.lang, 'contact'),
    rows,
    key: (row) => row.id,
    name: contactName,
    columns: [
      {
        ...name,
        cell: (row) =>
          row.isListed ? (
            <a href={visit.href(`/acteurs/${row.slug}/contacts/${row.id}`)}>{contactName(row)}</a>
          ) : (
            contactName(row)
          ),
      },
      { id: 'organisation', head: w.organisation, type: 'text', value: (row) => row.actorName },
      ...Object.values(others),
      { ...main, searchable: false },
      firstName,
      await mailStatusColumn(visit, rows),
    ],
    empty: {
      title: w.empty,
      text: w.emptyHint,
      action: { path: '/acteurs/imports/nouveau', label: w.importFirst },
    },
    actions: [
      inviteAction(path, visit.lang),
      { path: `${path}/selection/enquete`, label: w.invite },
      { path: mailStatusPath, label: w.mailStatus },
      { path: `${path}/selection/suppression`, label: w.delete },
    ],
    notMerged: ['principal', 'prenom', 'envois'],
    recipients: async (rows) =>
      rows.map((row) => ({
        name: contactName(row),
        addresses: row.email === null ? [] : [row.email],
        personName: () => row.name,
        organisation: row.actorName,
        actorId: row.actorId,
        showAddresses: true,
        groups: ['contacts'],
        excluded: row.isListed ? undefined : w.archived,
      })),
  };
}

/** GET /territoire/contacts */
export const showContacts = async (visit: Visit, open?: OpenPanel, below?: VNode | null): Promise<Response> =>
  page(visit, {
    title: contactWords.title[visit.lang],
    heading: { lead: contactWords.private[visit.lang] },
    actions: [
      { path: personsPath, label: contactWords.allPersons[visit.lang] },
      { path: refusalsImportPath, label: contactWords.importRefusals[visit.lang] },
      { path: deletedPath, label: deletedWords.title[visit.lang] },
    ],
    body: (
      <>
        {await deletionNotice(visit)}
        {await listView(visit, withPanel(await contactList(visit), open))}
        {below}
      </>
    ),
  });

/** /territoire/contacts/selection/suppression */
export const deletionForm: ActScreens = actScreens({
  load: async (request: Visit) => {
    const visit = await withSelection(request);
    const rows = await selectedRows(visit, await contactList(visit));
    const ids = rows.map((row) => row.id);
    return { rows, ids, list: visit.url.search, seen: sha256(ids.join()) };
  },
  page: ({ lang }, { rows, list, seen }) => {
    const w = inLang(contactWords, lang);
    return {
      title: w.deleteTitle,
      lead: w.deleteLead,
      crumbs: [{ path, label: w.title }],
      before: <p>{rows.map((row) => `${contactName(row)} (${row.actorName})`).join(', ')}</p>,
      closed: rows.length === 0 ? listWords.noneSelected[lang] : null,
      hidden: { list, seen },
      button: { label: w.delete, kind: 'danger' },
    };
  },
  act: async ({ ctx }, { ids, seen }, { form, once }) => {
    if (ids.length === 0) return refuse('ALREADY_DONE' as const);
    if (form.text('seen') !== seen) return refuse('SELECTION_CHANGED' as const);
    return deleteRows(ctx, 'contact', ids, once);
  },
  refusals: contactRefusals,
  next: (deletionId: string) => `${path}?suppression=${deletionId}`,
});
