// The PDF files of a team's page.
import { inLang } from '#kit/base/i18n.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { download } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { requireEditor } from '../core/editor.actions.ts';
import { editorWords } from '../core/editor.messages.ts';
import { plainSaid } from '../core/fields.component.ts';
import { placeOf } from '../core/page.rules.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import type { PageDocument } from '../core/tables.ts';
import type { Post } from '../posts/queries.ts';
import { addDocument, removeDocument } from './documents.actions.ts';
import { readablePage } from './forms.page.tsx';
import { documentRefusals, documentWords } from './messages.ts';
import { findPageAt } from './queries.ts';

const refusals = { ...siteRefusals, ...documentRefusals };

async function editedPage({ ctx, viewer, params }: Visit): Promise<Post> {
  await requireEditor(ctx, viewer, 'post.write');
  return found(await findPageAt(ctx, params['slug'] ?? '', 'any'));
}

function askedDocument({ params }: Visit, { documents }: Post): PageDocument {
  return found(documents.find((one) => one.id === params['id']));
}

/** GET /pages/:slug/documents/:id: for those who may read the page. */
export const showDocument: Screen = async (visit) => {
  const page = await readablePage(visit);
  const { sha256, title } = askedDocument(visit, page);
  const bytes = found(await visit.ctx.files.get(sha256));
  const response = download(bytes, `${slugOf(title[visit.lang]) || 'document'}.pdf`, mediaTypes.pdf);
  response.headers.set('cache-control', page.withdrawn ? 'private, no-store' : 'public, no-cache');
  return response;
};

/** /pages/:slug/documents */
export const addDocumentScreens: ActScreens = fieldScreens({
  load: editedPage,
  fields: {
    title: plainSaid(editorWords.title),
    file: ask
      .file(documentWords.file, { hint: documentWords.fileHint, accept: mediaTypes.pdf })
      .named('files'),
  },
  page: ({ lang }, page) => {
    const w = inLang(documentWords, lang);
    return {
      title: w.add,
      lead: w.addLead,
      crumbs: [{ path: placeOf({ name: 'added', post: page }).editor, label: page.title[lang] }],
    };
  },
  act: (visit, page, { values, key }) => addDocument(visit, page.id, { ...values, once: key }),
  refusals,
  files: { maxBytes: 20_000_000, allowed: ['pdf'] },
});

/** /pages/:slug/documents/:id/retrait */
export const removeDocumentScreens: ActScreens = fieldScreens({
  load: async (visit) => {
    const page = await editedPage(visit);
    return { page, document: askedDocument(visit, page) };
  },
  page: ({ lang }, { page, document }) => ({
    title: documentWords.remove[lang],
    lead: document.title[lang],
    crumbs: [{ path: placeOf({ name: 'added', post: page }).editor, label: page.title[lang] }],
  }),
  act: (visit, { page, document }) => removeDocument(visit, page.id, document.id),
  refusals,
});
