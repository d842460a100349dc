import type { ComponentChildren } from 'preact';
import { counted } from '#kit/base/grammar.ts';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { List } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { page } from '#kit/ui/page.tsx';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import { actorFieldNames } from '#register/actors/actors/fields.messages.ts';
import { profilesNow } from '#register/actors/actors/lookup.queries.ts';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import { withChange } from '#register/actors/fields/change.rules.ts';
import { setArchived } from './actions.ts';
import { archiveExportNames } from './export-names.rules.ts';
import { type ArchivedActor, archivedActors } from './queries.ts';

/** /acteurs/:slug/archiver */
export const archiveForm: ActScreens = fieldScreens({
  load: async ({ ctx, params: { slug = '' } }) => found((await profilesNow(ctx, [slug])).get(slug)),
  fields: { reason: ask.long(editWords.reason, { hint: editWords.reasonHint, max: 500 }).or('') },
  page: ({ lang }, { slug, name, state }) => {
    const w = inLang(editWords, lang);
    return {
      title: w.archive,
      lead: w.archiveLead,
      crumbs: [
        ...directoryCrumbs(lang),
        state === 'listed'
          ? { path: `/acteurs/${slug}`, label: name }
          : { path: '/territoire/archives', label: w.archived },
      ],
      before: state === 'listed' && (
        <h2>
          <bdi>{name}</bdi>
        </h2>
      ),
      closed: state === 'listed' ? null : w.notListed,
    };
  },
  act: ({ ctx, viewer }, { slug }, { values }) => setArchived(ctx, viewer, slug, values.reason),
  refusals: {},
  next: ({ changeId }) => withChange('/territoire/archives', changeId),
});

/** POST /acteurs/:slug/restaurer. The profile then shows the outcome. */
export const restoration: DeclaredForm<{ readonly slug: string }> = fieldForm({
  load: async ({ ctx, params: { slug = '' } }: Visit) => {
    found((await profilesNow(ctx, [slug])).get(slug));
    return { slug };
  },
  form: ({ lang }, { slug }) => ({
    path: `/acteurs/${slug}/restaurer`,
    button: { label: editWords.restore[lang], kind: 'secondary' },
  }),
  act: ({ ctx, viewer }, { slug }) => setArchived(ctx, viewer, slug, null),
  refusals: {},
  next: ({ changeId }, _, { slug }) => withChange(`/acteurs/${slug}`, changeId),
  back: (_, { slug }) => `/acteurs/${slug}`,
});

/** The archived actors, latest first. */
export async function archivedList(visit: Visit): Promise<List<ArchivedActor>> {
  const { lang } = visit;
  const w = inLang(editWords, lang);
  return {
    path: '/territoire/archives',
    title: w.archivedCaption,
    fileName: 'archives',
    exportNames: archiveExportNames,
    count: (count) => counted(count, lang, 'organisation'),
    rows: await archivedActors(visit.ctx),
    key: (one) => one.slug,
    name: (one) => one.name,
    columns: [
      { id: 'nom', head: actorFieldNames.name[lang], type: 'text', value: (one) => one.name },
      { id: 'date', head: w.archivedOn, type: 'date', value: (one) => civilDay(one.at) },
      { id: 'motif', head: w.reason, type: 'text', value: (one) => one.reason },
      {
        type: 'links',
        head: w.action,
        cell: (one) => <restoration.Form visit={visit} thing={one} about={one.name} />,
      },
    ],
    empty: { title: w.noneArchived, text: w.archiveLead },
    actions: [{ path: '/territoire/archives/selection/restauration', label: w.restoreSelection }],
  };
}

/** GET /territoire/archives */
export async function showArchived(visit: Visit, notice: ComponentChildren): Promise<Response> {
  const w = inLang(editWords, visit.lang);
  return page(visit, {
    title: w.archived,
    crumbs: directoryCrumbs(visit.lang),
    heading: { lead: w.archivedLead },
    body: (
      <>
        {notice}
        {await listView(visit, await archivedList(visit))}
      </>
    ),
  });
}
