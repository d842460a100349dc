// The forms that unpublish and delete an added page, and what its other forms share.
import { inLang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActPage, ActScreens } from '#kit/forms/act-screens.tsx';
import { byField } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { requireEditor } from '../core/editor.actions.ts';
import { LinksTo } from '../core/links.component.tsx';
import type { Placement } from '../core/menu.rules.ts';
import { placeOf } from '../core/page.rules.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { canEdit } from '../core/scope.page.ts';
import { postImageResponse } from '../posts/images.page.tsx';
import { siteWords } from '../posts/messages.ts';
import { listPosts, type Post } from '../posts/queries.ts';
import { deletePage, unpublishPage } from './actions.ts';
import { ownPageRefusals, ownPageWords, placementNames } from './messages.ts';
import { type PageForm, pageListPath } from './paths.rules.ts';
import { findPageAt } from './queries.ts';

const refusals = { ...siteRefusals, ...ownPageRefusals };

/** The page that the form or the query names; undefined if it names none of this site. */
async function askedPage(visit: Visit, kind: 'page' | 'deleted_page'): Promise<Post | undefined> {
  await requireEditor(visit.ctx, visit.viewer, 'post.write');
  const id = await hiddenField(visit, 'id', 'id');
  return isId(id) ? (await listPosts(visit.ctx, { kind, id, state: 'any' }))[0] : undefined;
}

async function loadOwnPage(visit: Visit): Promise<Post> {
  return found(await askedPage(visit, 'page'));
}

/** What the forms about one page share. They lead back to it. */
function formFrame(
  visit: Visit,
  act: PageForm,
  page: Post,
): Pick<ActPage, 'kicker' | 'crumbs' | 'hidden' | 'before'> {
  const { lang } = visit;
  const list = { path: pageListPath, label: ownPageWords.title[lang] };
  const label = page.title[lang];
  return {
    kicker: label,
    crumbs: [list, { path: placeOf({ name: 'added', post: page }).editor, label }],
    hidden: { act, id: page.id },
    before: <LinksTo visit={visit} ids={[page.id]} />,
  };
}

export const addressField: FormField<string> = ask
  .text(ownPageWords.address, { hint: ownPageWords.addressHint, max: 200 })
  .or('');
export const placementField: FormField<Placement> = ask.choice(ownPageWords.placement, placementNames, {
  kind: 'radio',
});
export const invalidAddress = { field: 'address', code: 'PAGE_ADDRESS_INVALID' } as const;

const unpublishScreens: ActScreens = fieldScreens({
  load: loadOwnPage,
  page: (visit, page) => ({
    ...formFrame(visit, 'unpublish', page),
    title: siteWords.unpublish[visit.lang],
    lead: ownPageWords.unpublishLead[visit.lang],
  }),
  act: ({ ctx, viewer }, page) => unpublishPage(ctx, viewer, page),
  refusals,
});

const deleteScreens: ActScreens = fieldScreens({
  load: async (visit) => {
    // A second click on the button reaches the action, which answers that it is done.
    const deleted = visit.request.method === 'POST' ? await askedPage(visit, 'deleted_page') : undefined;
    return deleted ?? loadOwnPage(visit);
  },
  page: (visit, page) => {
    const w = inLang(ownPageWords, visit.lang);
    return {
      ...formFrame(visit, 'delete', page),
      crumbs: [{ path: pageListPath, label: w.title }],
      title: w.delete,
      lead: w.deleteLead,
      button: { label: w.delete, kind: 'danger' as const },
    };
  },
  act: ({ ctx, viewer }, page) => deletePage(ctx, viewer, page),
  refusals,
});

const pageForms: Readonly<Record<PageForm, ActScreens>> = {
  unpublish: unpublishScreens,
  delete: deleteScreens,
};

/** GET /territoire/pages: with `?act=…&id=…`, one of a page's forms. */
export function pageFormOr(editor: Screen): Screen {
  return (visit) => {
    const act = visit.url.searchParams.get('act');
    if (act === null) return editor(visit);
    return found(Object.entries(pageForms).find(([name]) => name === act))[1].show(visit);
  };
}

/** POST /territoire/pages */
export const changeOwnPage: Screen = byField('act', {
  unpublish: unpublishScreens.post,
  delete: deleteScreens.post,
});

/** The page at this address. Its team also reads one that is not published. */
export async function readablePage(visit: Visit): Promise<Post> {
  const state = (await canEdit(visit, 'post.write')) ? 'any' : undefined;
  return found(await findPageAt(visit.ctx, visit.params['slug'] ?? '', state));
}

/** GET /pages/:slug/images/:id */
export const showOwnPageImage: Screen = async (visit) => postImageResponse(visit, await readablePage(visit));
