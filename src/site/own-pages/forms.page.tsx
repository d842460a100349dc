// The forms about an added page's post. The editor links to those that unpublish and delete it; the others serve programs.
import { inLang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { newPhotoField, photoLimits } from '#kit/fields/image-fields.ts';
import { imageRefusals } from '#kit/files/images.ts';
import { storePhoto } from '#kit/files/stored-image.ts';
import type { ActPage, ActScreens } from '#kit/forms/act-screens.tsx';
import { byField } from '#kit/forms/declare-form.tsx';
import { formWords } from '#kit/forms/messages.ts';
import { publishButtons } from '#kit/forms/publish-buttons.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { requireEditor } from '../core/editor.actions.ts';
import { versionField } from '../core/fields.component.ts';
import { ownPagePath, type Placement } from '../core/menu.rules.ts';
import { placeOf } from '../core/page.rules.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { canEdit } from '../core/scope.page.ts';
import { postImageSize } from '../posts/actions.ts';
import { PostFigure } from '../posts/content.component.tsx';
import { removePostImage } from '../posts/images.actions.ts';
import { imageUploadScreens, postImageResponse } from '../posts/images.page.tsx';
import { postImageRefusals, siteWords } from '../posts/messages.ts';
import { editedTexts, textFields } from '../posts/posts.page.tsx';
import { listPosts, type Post } from '../posts/queries.ts';
import { createPage, deletePage, movePage, placePage, publishPage, unpublishPage } from './actions.ts';
import { addressFrom } from './address.rules.ts';
import { ownPageRefusals, ownPageWords, placementNames } from './messages.ts';
import { newPagePath, type PageForm, pageListPath } from './paths.rules.ts';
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
  { lang }: Visit,
  act: PageForm,
  page: Post | null,
): Pick<ActPage, 'kicker' | 'crumbs' | 'hidden'> {
  const list = { path: pageListPath, label: ownPageWords.title[lang] };
  if (!page) return { crumbs: [list], hidden: { act } };
  const label = page.title[lang];
  return {
    kicker: label,
    crumbs: [list, { path: placeOf({ name: 'added', post: page }).editor, label }],
    hidden: { act, id: page.id },
  };
}

export const addressField: FormField<string> = ask
  .text(ownPageWords.address, { hint: ownPageWords.addressHint, max: 200 })
  .or('');
export const placementField: FormField<Placement> = ask.choice(ownPageWords.placement, placementNames, {
  kind: 'radio',
});
export const invalidAddress = { field: 'address', code: 'ADDRESS_INVALID' } as const;

const pageFields = {
  ...textFields,
  ...ask.section(ownPageWords.chooseAddress, { address: addressField }, { folded: true }),
  placement: placementField,
};

/** An upload needs an address of its own. The list's address still takes the form without a picture. */
function newPageScreens(takesPhoto: boolean): ActScreens {
  return fieldScreens({
    load: ({ ctx, viewer }) => requireEditor(ctx, viewer, 'post.write'),
    checksVersion: true,
    fields: { ...pageFields, photo: newPhotoField().askedIf(takesPhoto), publish: ask.hidden() },
    page: (visit) => ({
      ...formFrame(visit, 'save', null),
      path: takesPhoto ? newPagePath : pageListPath,
      title: ownPageWords.add[visit.lang],
      button: publishButtons(visit.lang),
      values: { placement: 'menu' as const },
    }),
    act: async ({ ctx, viewer }, _, { values: { photo, publish, ...typed }, once }) => {
      const address = addressFrom(typed.address || typed.titleFr);
      if (address === '') return refuse(invalidAddress);
      const stored = photo ? await storePhoto(ctx.files, photo, postImageSize) : ok(null);
      if (!stored.ok) return stored;
      const saved = await createPage(
        ctx,
        viewer,
        { ...typed, address, photo: stored.value, once },
        publish !== '',
      );
      return saved.ok ? ok(address) : saved;
    },
    next: ownPagePath,
    refusals: { ...refusals, ...imageRefusals, ...postImageRefusals },
    ...(takesPhoto && { files: photoLimits, takesPlainPost: true }),
  });
}

export const addPageScreens: ActScreens = newPageScreens(true);
const addPlainPageScreens: ActScreens = newPageScreens(false);

const editScreens: ActScreens = fieldScreens({
  load: loadOwnPage,
  checksVersion: true,
  fields: (_, page) => ({ ...pageFields, version: versionField(page.number) }),
  page: (visit, page) => {
    const w = inLang(ownPageWords, visit.lang);
    const frame = formFrame(visit, 'save', page);
    return {
      ...frame,
      title: w.edit,
      lead: page.withdrawn ? w.addLead : w.editPublishedLead,
      button: (page.withdrawn ? formWords.saveDraft : siteWords.save)[visit.lang],
      hidden: { ...frame.hidden, version: String(page.number) },
      saved: { ...editedTexts(page), address: page.slug, placement: page.placement },
    };
  },
  act: async ({ ctx, viewer }, page, { values: { version, ...typed }, once }) => {
    const address = addressFrom(typed.address || typed.titleFr);
    if (address === '') return refuse(invalidAddress);
    const texts = { ...typed, address, once };
    const saved = await placePage(ctx, viewer, page, texts, { number: version, texts });
    return saved.ok ? ok(address) : saved;
  },
  next: ownPagePath,
  refusals,
});

const saveScreens: ActScreens = {
  upload: false,
  show: (visit) => {
    const query = visit.url.searchParams;
    if (query.get('id')) return editScreens.show(visit);
    return (query.has('image') ? addPageScreens : addPlainPageScreens).show(visit);
  },
  post: async (visit) => ((await hiddenField(visit, 'id')) ? editScreens : addPlainPageScreens).post(visit),
};

const publishScreens: ActScreens = fieldScreens({
  load: loadOwnPage,
  page: (visit, page) => ({
    ...formFrame(visit, 'publish', page),
    title: siteWords.publish[visit.lang],
    lead: ownPageWords.publishLead[visit.lang],
  }),
  act: ({ ctx, viewer }, page) => publishPage(ctx, viewer, page),
  refusals,
});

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

/** An upload is loaded before its fields are read, so its address names the page. */
export const addImageScreens: ActScreens = imageUploadScreens(
  async (visit) => {
    const address = visit.params['slug'];
    if (address === undefined) return loadOwnPage(visit);
    await requireEditor(visit.ctx, visit.viewer, 'post.write');
    return found(await findPageAt(visit.ctx, address, 'any'));
  },
  (visit, page) => ({
    kicker: page.title[visit.lang],
    crumbs: formFrame(visit, 'add-image', page).crumbs,
    path: `${page.path}/images`,
    lead: ownPageWords.addImageLead[visit.lang],
  }),
);

const removeImageScreens: ActScreens = fieldScreens({
  load: async (visit) => {
    const page = await loadOwnPage(visit);
    const id = await hiddenField(visit, 'image', 'image');
    return { page, image: found(page.images.find((one) => one.id === id)) };
  },
  page: (visit, { page, image }) => {
    const frame = formFrame(visit, 'remove-image', page);
    return {
      ...frame,
      hidden: { ...frame.hidden, image: image.id },
      title: siteWords.removeImage[visit.lang],
      lead: ownPageWords.removeImageLead[visit.lang],
      before: <PostFigure visit={visit} post={page} image={image} />,
    };
  },
  act: ({ ctx, viewer }, { page, image }) => removePostImage(ctx, viewer, page.id, image.id),
  refusals: { ...refusals, ...imageRefusals, ...postImageRefusals },
});

const moveScreens: ActScreens = fieldScreens({
  load: loadOwnPage,
  fields: { way: ask.hidden().check((way) => way !== 'up' && way !== 'down' && 'REQUIRED') },
  page: (visit) => ({ ...formFrame(visit, 'save', null), title: ownPageWords.title[visit.lang] }),
  act: ({ ctx, viewer }, page, { values, key }) =>
    movePage(ctx, viewer, page, values.way === 'up' ? 'up' : 'down', key),
  refusals,
});

const pageForms: Readonly<Record<PageForm, ActScreens>> = {
  save: saveScreens,
  publish: publishScreens,
  unpublish: unpublishScreens,
  delete: deleteScreens,
  'add-image': addImageScreens,
  'remove-image': removeImageScreens,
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
  save: pageForms.save.post,
  publish: pageForms.publish.post,
  unpublish: pageForms.unpublish.post,
  delete: pageForms.delete.post,
  'remove-image': pageForms['remove-image'].post,
  move: moveScreens.post,
});

/** The page at this address. Its team also reads one that is not published. */
export async function readablePage(visit: Visit): Promise<Post> {
  const state = (await canEdit(visit, 'post.write')) ? 'any' : undefined;
  return found(await findPageAt(visit.ctx, visit.params['slug'] ?? '', state));
}

/** GET /pages/:slug/images/:id */
export const showOwnPageImage: Screen = async (visit) => postImageResponse(visit, await readablePage(visit));
