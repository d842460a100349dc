// The forms of a page's heading and sections.
import type { VNode } from 'preact';
import { listIndicators } from '#evidence/public.ts';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { inBoth } from '#kit/context/public-pages.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { toSyntax2 } from '#kit/formats/rich-text.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { editorWords } from '../core/editor.messages.ts';
import {
  headingId,
  imagesOf,
  isWritten,
  peopleMax,
  placeOf,
  type Section,
  sectionKinds,
  takesImages,
  takesPortraits,
  withoutSection,
  withSection,
  withShownPortraits,
} from '../core/page.rules.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { documentWords } from '../own-pages/messages.ts';
import { siteWords } from '../posts/messages.ts';
import { hasTableOrPicture } from '../posts/text.rules.ts';
import { richEditorData } from '../posts/text-pictures.page.ts';
import { picturesNamedIn, readTextPictures } from '../posts/text-pictures.queries.ts';
import { storeUploads } from './actions.ts';
import { type EditedPage, loadPage, saveEdit, savingFields } from './editing.page.ts';
import { headingFields, type IndicatorNames, sectionFields, uploadFields } from './fields.component.ts';
import { ImageLinks, pageImageLimits, pageImageRefusals } from './images.page.tsx';
import { formPage, sectionTitle } from './outline.page.tsx';
import { earlierContent } from './queries.ts';
import { uploadsMax, withUploads } from './uploads.rules.ts';

interface PageSection extends EditedPage {
  readonly section: Section;
  /** From 1; 0 for a section that is not in the page. */
  readonly position: number;
  readonly indicators: IndicatorNames;
}

export const headingScreens: ActScreens = fieldScreens({
  load: loadPage,
  checksVersion: true,
  fields: (_, edited) => ({
    heading: headingFields(edited.content.heading, edited.name === 'added'),
    saving: savingFields(edited),
  }),
  page: (visit, edited) => ({
    ...formPage(visit, edited, headingId),
    title: editorWords.banner[visit.lang],
    saved: { heading: edited.content.heading },
    before: (
      <Pictures visit={visit} edited={edited} id={headingId} add={editorWords.choosePhoto[visit.lang]} />
    ),
  }),
  act: (visit, edited, sent) => {
    const heading = { ...sent.values.heading, images: edited.content.heading.images };
    return saveEdit(visit, edited, { ...edited.content, heading }, sent, headingId);
  },
  refusals: siteRefusals,
  next: (path) => path,
});

export const sectionScreens: ActScreens = fieldScreens({
  load: loadSection,
  checksVersion: true,
  fields: (visit, edited) => ({
    section: sectionFields(visit, edited.section, edited.indicators),
    position: ask.integer(editorWords.position, { min: 1, max: 999 }).optional().askedIf(false),
    saving: savingFields(edited),
    uploads: uploadFields(edited.section),
  }),
  page: (visit, edited) => {
    const { section, position } = edited;
    const frame = formPage(visit, edited);
    const isRich = isWritten(section.kind);
    const { text, syntax, images } = section;
    const shown = text && isRich && !syntax ? { ...text, ...inBoth((lang) => toSyntax2(text[lang])) } : text;
    return {
      ...frame,
      ...(isRich && { data: richEditorData(visit) }),
      title: sectionTitle(section, visit),
      saved: position
        ? { section: { ...section, text: shown }, uploads: { files: [], alt: images?.[0]?.alt ?? null } }
        : null,
      after: position > 0 && <SectionFiles visit={visit} edited={edited} />,
    };
  },
  act: async (visit, edited, sent) => {
    const { id, kind, images } = edited.section;
    const { section: typed, uploads, position } = sent.values;
    const stored = await storeUploads(visit.ctx, uploads.files, kind);
    if (!stored.ok) return stored;
    const rich = isWritten(kind) && (await richPartsOf(visit, typed.text));
    const section = withShownPortraits(
      withUploads({ ...typed, ...rich, id, kind, images }, stored.value, uploads.alt),
    );
    if ((section.items?.length ?? 0) > peopleMax)
      return refuse({ field: 'files', code: 'TOO_MANY_PEOPLE' } as const);
    const place = position ?? (edited.position || edited.content.sections.length + 1);
    const saved = await saveEdit(visit, edited, withSection(edited.content, section, place), sent, id);
    // The names that were read from the files are there to be checked.
    const staysOpen =
      kind === 'documents' ? edited.position === 0 : kind !== 'picture' && stored.value.length > 0;
    return saved.ok && staysOpen ? ok(`${placeOf(edited).editor}/sections/${id}`) : saved;
  },
  refusals: pageImageRefusals,
  files: { ...pageImageLimits, maxCount: uploadsMax },
  takesPlainPost: true,
  next: (path) => path,
});

export const removalScreens: ActScreens = fieldScreens({
  load: loadSection,
  fields: (_, edited) => ({ saving: savingFields(edited) }),
  page: (visit, edited) => {
    const w = inLang(editorWords, visit.lang);
    return {
      ...formPage(visit, edited),
      title: w.removeSection,
      lead: w.removeLead,
      button: { label: w.removeSection, kind: 'danger' as const },
    };
  },
  act: async (visit, edited, sent) =>
    edited.position === 0
      ? refuse({ field: null, code: 'ALREADY_DONE' } as const)
      : saveEdit(visit, edited, withoutSection(edited.content, edited.section.id), sent),
  refusals: siteRefusals,
  reloads: true,
});

/** Nothing for a text without a table or a picture, which reads the same in syntax 1. */
async function richPartsOf(
  { ctx }: Visit,
  text: Said | undefined,
): Promise<Pick<Section, 'syntax' | 'pictures'>> {
  if (!text || ![text.fr, text.en].some(hasTableOrPicture)) return {};
  return { syntax: 2, pictures: await readTextPictures(ctx, picturesNamedIn(text.fr, text.en)) };
}

function Pictures(props: { visit: Visit; edited: EditedPage; id: string; add: string | null }): VNode {
  const { visit, edited, id, add } = props;
  const path = `${placeOf(edited).editor}/images/${id}`;
  return (
    <>
      <ImageLinks visit={visit} path={path} images={imagesOf(edited.content, id)} />
      {add && (
        <p>
          <a href={visit.href(path)}>{add}</a>
        </p>
      )}
    </>
  );
}

/** The pictures or PDFs that a section has, each with its own form. */
function SectionFiles({ visit, edited }: { visit: Visit; edited: PageSection }): VNode | null {
  const { lang } = visit;
  const { section, post } = edited;
  if (section.kind === 'documents' && post)
    return (
      <ul>
        {section.documents?.map(({ path, title }) => (
          <li key={path}>
            <a href={visit.href(`${path}/retrait`)}>{`${editorWords.remove[lang]}, ${title[lang]}`}</a>
          </li>
        ))}
        <li>
          <a href={visit.href(`${post.path}/documents`)}>{documentWords.add[lang]}</a>
        </li>
      </ul>
    );
  if (!takesImages(section) || section.kind === 'people') return null;
  const add = takesPortraits(section) ? siteWords.addImage[lang] : null;
  return <Pictures visit={visit} edited={edited} id={section.id} add={add} />;
}

async function loadSection(visit: Visit): Promise<PageSection> {
  const { ctx, params, request } = visit;
  const edited = await loadPage(visit);
  const id = params['section'];
  const position = edited.content.sections.findIndex((one) => one.id === id) + 1;
  // What was typed in a section that a colleague has removed must come back.
  const isRemoved = position === 0 && id !== undefined && request.method === 'POST';
  const { sections } = isRemoved ? await earlierContent(ctx, edited, { section: id }) : edited.content;
  const section = sections.find((one) => one.id === id) ?? {
    id: newId(ctx.now()),
    kind: found(
      sectionKinds.find((kind) => kind === params['kind'] && (kind !== 'documents' || edited.post)),
    ),
  };
  const listed = await listIndicators(ctx, visit.lang);
  return {
    ...edited,
    section,
    position,
    indicators: Object.fromEntries(listed.map(({ slug, name }) => [slug, name])),
  };
}
