import type { VNode } from 'preact';
import { counted } from '#kit/base/grammar.ts';
import { inLang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { choicesOf } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { List } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { listWords } from '#kit/lists/messages.ts';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { purgeRows, restoreRows } from './actions.ts';
import { deletedExportNames } from './export-names.rules.ts';
import { isTeam } from './forms.page.tsx';
import { contactRefusals, contactWords, deletedWords } from './messages.ts';
import { type DeletedRow, readDeleted } from './queries.ts';

const contactsPath = '/territoire/contacts';
export const deletedPath = `${contactsPath}/corbeille`;

async function deletedRows(visit: Visit): Promise<DeletedRow[]> {
  return found(isTeam(visit) ? await readDeleted(visit.ctx) : null);
}

export async function deletedList(visit: Visit): Promise<List<DeletedRow>> {
  const { lang } = visit;
  const w = inLang(deletedWords, lang);
  return {
    path: deletedPath,
    title: w.title,
    fileName: 'corbeille',
    exportNames: deletedExportNames,
    count: (count) => counted(count, lang, w.item),
    rows: await deletedRows(visit),
    key: (row) => row.id,
    name: excerpt,
    columns: [
      { id: 'nom', head: w.text, type: 'text', value: (row) => row.text, cell: excerpt },
      {
        id: 'organisation',
        head: contactWords.organisation[lang],
        type: 'text',
        value: (row) => row.actorName,
      },
      {
        id: 'type',
        head: w.kind,
        type: 'choice',
        choices: choicesOf({ contact: w.contact, note: w.note }),
        value: (row) => row.kind,
      },
      { id: 'date', head: w.deletedOn, type: 'date', value: (row) => civilDay(row.deletedAt) },
    ],
    empty: { title: w.empty, text: w.emptyHint },
    actions: [
      { path: `${deletedPath}/selection/restauration`, label: w.restore },
      { path: `${deletedPath}/selection/effacement`, label: w.purge },
    ],
  };
}

function excerpt({ text }: DeletedRow): string {
  return text.length > 100 ? `${text.slice(0, 100).toWellFormed()}…` : text;
}

/** GET /territoire/contacts/corbeille */
export const showDeleted: Screen = async (visit) =>
  page(visit, {
    title: deletedWords.title[visit.lang],
    heading: { lead: deletedWords.lead[visit.lang] },
    crumbs: [{ path: contactsPath, label: contactWords.title[visit.lang] }],
    body: (
      <>
        {await deletionNotice(visit)}
        {await listView(visit, await deletedList(visit))}
      </>
    ),
  });

/** /territoire/contacts/corbeille/selection/restauration and …/effacement */
export function deletedSelectionForm(action: 'restore' | 'purge'): ActScreens {
  return actScreens({
    load: async (request: Visit) => {
      const visit = await withSelection(request);
      const rows = await selectedRows(visit, await deletedList(visit));
      const ids = rows.map((row) => row.id);
      return { rows, ids, list: visit.url.search, seen: sha256(ids.join()) };
    },
    page: ({ lang }, { rows, list, seen }) => {
      const w = inLang(deletedWords, lang);
      return {
        title: w[action],
        lead: w[`${action}Lead`],
        crumbs: [{ path: deletedPath, label: w.title }],
        before: <p>{rows.map((row) => `${excerpt(row)} (${row.actorName})`).join(', ')}</p>,
        closed: rows.length === 0 ? listWords.noneSelected[lang] : null,
        hidden: { list, seen },
        button: action === 'purge' ? { label: w.purge, kind: 'danger' } : w.restore,
      };
    },
    act: async ({ ctx }, { ids, seen }, { form, once }) => {
      if (ids.length === 0) return refuse('ALREADY_DONE' as const);
      if (form.text('seen') !== seen) return refuse('SELECTION_CHANGED' as const);
      return (action === 'purge' ? purgeRows : restoreRows)(ctx, ids, once);
    },
    refusals: contactRefusals,
    next: () => `${deletedPath}?suppression=${action === 'purge' ? 'definitive' : 'annulee'}`,
  });
}

interface Deletion {
  readonly id: string;
  /** The profile to return to; empty for the list of contacts. */
  readonly slug: string;
}

/** POST /territoire/contacts/annulation */
export const undoForm: DeclaredForm<Deletion> = declareForm({
  load: async (visit: Visit): Promise<Deletion> => {
    const form = await visit.form();
    return { id: form.text('deletion'), slug: /^[a-z0-9-]+$/.exec(form.text('profile'))?.[0] ?? '' };
  },
  form: ({ lang }, { id, slug }) => ({
    path: `${contactsPath}/annulation`,
    hidden: { deletion: id, profile: slug },
    button: { label: deletedWords.undo[lang], kind: 'secondary' },
  }),
  act: async (visit, { id }, { once }) => {
    const rows = (await deletedRows(visit)).filter((row) => row.deletionId === id);
    const ids = rows.map((row) => row.id);
    return restoreRows(visit.ctx, ids, once);
  },
  refusals: contactRefusals,
  back: (_, { slug }) =>
    slug ? `/acteurs/${slug}?suppression=annulee` : `${contactsPath}?suppression=annulee`,
});

/** Says what the deletion in the address did, and offers to undo it. */
export async function deletionNotice(visit: Visit, slug = ''): Promise<VNode | null> {
  const w = inLang(deletedWords, visit.lang);
  const id = visit.url.searchParams.get('suppression');
  if (id === null) return null;
  if (id === 'annulee' || id === 'definitive')
    return <Notice kind="success" text={id === 'annulee' ? w.restored : w.purged} />;
  const rows = (await deletedRows(visit)).filter((row) => row.deletionId === id);
  if (rows.length === 0) return null;
  return (
    <Notice kind="success">
      <div class="row">
        <p>{rows[0]?.kind === 'note' ? w.noteDeleted : w.contactsDeleted(rows.length)}</p>
        <undoForm.Form visit={visit} thing={{ id, slug }} />
      </div>
    </Notice>
  );
}
