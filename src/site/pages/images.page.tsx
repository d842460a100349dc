import { readFile } from 'node:fs/promises';
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { eachMandate } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { altField, creditField } from '#kit/fields/image-fields.ts';
import { imageRefusals } from '#kit/files/images.ts';
import type { FileLimits } from '#kit/files/incoming-file.ts';
import { pictureAccept } from '#kit/files/photo-upload.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { imageResponse } from '#kit/http/image-response.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { editorWords } from '../core/editor.messages.ts';
import { addressField } from '../core/fields.component.ts';
import {
  headingId,
  imagesOf,
  type PageContent,
  type PageImage,
  placeOf,
  type SectionItem,
  takesImages,
  takesPortraits,
  withImages,
} from '../core/page.rules.ts';
import { mayEditSite, pageVerbs } from '../core/permissions.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { siteState } from '../core/site.queries.ts';
import { postImageRefusals, siteWords } from '../posts/messages.ts';
import { storePageImage } from './actions.ts';
import { type EditedPage, loadPage, saveEdit, savingFields } from './editing.page.ts';
import { PageFigure, PageImg } from './image.component.tsx';
import { uploadRefusals } from './messages.ts';
import { formPage } from './outline.page.tsx';
import { imageUses } from './queries.ts';

export const pageImageLimits: FileLimits = { maxBytes: 15_000_000, allowed: ['png', 'jpeg', 'svg'] };

export const pageImageRefusals = {
  ...siteRefusals,
  ...imageRefusals,
  ...postImageRefusals,
  ...uploadRefusals,
  FILE_TYPE_NOT_ALLOWED: siteRefusals.FILE_TYPE_NOT_ALLOWED,
};

/** The heading or a section of a page. */
interface Part extends EditedPage {
  readonly id: string;
  readonly holds: 'photo' | 'logos' | 'images' | 'portraits';
  /** A new picture replaces the last. */
  readonly isSingle: boolean;
  readonly items: readonly SectionItem[];
  readonly images: readonly PageImage[];
}

/** GET /images/:hash: public while a published page shows it, otherwise for that page's editors. */
export const showPageImage: Screen = async (visit) => {
  const { ctx, viewer, params } = visit;
  const hash = found(/^[0-9a-f]{64}$/.exec(params['hash'] ?? '')?.[0]);
  const [uses, state] = await Promise.all([imageUses(ctx, hash), siteState(ctx)]);
  if (uses.some((one) => one.published)) return imageResponse(visit, hash, 'public, max-age=86400');
  found(
    uses.find(({ page, territoryId: id }) =>
      eachMandate(viewer).some((one) => mayEditSite(one, pageVerbs[page], state, id ? { id } : undefined)),
    ),
  );
  return imageResponse(visit, hash, 'private, no-store');
};

/** Adds an image to a section, or sets the heading's photograph. */
export const addImageScreens: ActScreens = fieldScreens({
  load: loadPart,
  fields: (_, part) => ({
    files: ask.file(siteWords.image, { hint: editorWords.imageHint, accept: pictureAccept }),
    description: part.holds === 'portraits' ? ask.fixed(null) : descriptionFields(part),
    item: part.holds === 'portraits' ? itemField(part) : ask.fixed(null),
    saving: savingFields(part),
  }),
  page: (visit, part) => {
    const w = inLang(editorWords, visit.lang);
    return {
      ...formPage(visit, part),
      title: w[part.holds],
      lead: w[`${part.holds}Lead`],
      button: part.holds === 'photo' ? w.save : siteWords.addImage[visit.lang],
      before: <ImageLinks visit={visit} path={imagesPath(part)} images={part.images} />,
    };
  },
  act: async (visit, part, sent) => {
    const bytes = await readFile(sent.values.files.path);
    const files = await storePageImage(visit.ctx, bytes, part.holds);
    if (!files.ok) return files;
    const { description, item } = sent.values;
    const image = {
      ...(description ?? { alt: found(item).title }),
      id: newId(visit.ctx.now()),
      files: files.value,
    };
    const images = part.isSingle ? [image] : [...part.images, image];
    return saveEdit(visit, part, withImages(withPortrait(part, item, image.id), part.id, images), sent);
  },
  refusals: pageImageRefusals,
  reloads: true,
  files: pageImageLimits,
  next: (path, _, part) => (part.holds === 'logos' || part.holds === 'portraits' ? imagesPath(part) : path),
});

/** Corrects an image's description, moves it or removes it. */
export const editImageScreens: ActScreens = fieldScreens({
  load: async (visit) => {
    const part = await loadPart(visit);
    return { ...part, image: found(part.images.find((one) => one.id === visit.params['image'])) };
  },
  fields: (_, part) => ({
    description: descriptionFields(part).onlyWith('remove', ['']),
    position: ask
      .integer(editorWords.imagePosition, { min: 1, max: 999 })
      .optional()
      .onlyWith('remove', [''])
      .askedIf(part.images.length > 1 && part.holds !== 'portraits'),
    saving: savingFields(part),
  }),
  page: (visit, { image, ...part }) => {
    const w = inLang(editorWords, visit.lang);
    return {
      ...formPage(visit, part),
      title: w.editImage,
      before: <PageFigure visit={visit} image={image} />,
      button: [
        { label: w.save },
        { label: siteWords.removeImage[visit.lang], kind: 'danger', name: 'remove', value: 'yes' },
      ],
      values: { description: image, position: part.images.indexOf(image) + 1 },
    };
  },
  act: (visit, { image, ...part }, sent) => {
    const { description, position } = sent.values;
    const images = part.images.filter((one) => one !== image);
    if (description)
      images.splice(position ? position - 1 : part.images.indexOf(image), 0, { ...image, ...description });
    return saveEdit(visit, part, withImages(part.content, part.id, images), sent);
  },
  refusals: pageImageRefusals,
  reloads: true,
  next: (path) => path,
});

/** Each picture leads to its form, under `path`. */
export function ImageLinks(props: {
  visit: Visit;
  path: string;
  images: readonly PageImage[];
}): VNode | null {
  const { visit, path, images } = props;
  if (images.length === 0) return null;
  return (
    <ul class="page-images">
      {images.map((image) => (
        <li key={image.id}>
          <a href={visit.href(`${path}/${image.id}`)}>
            <PageImg visit={visit} image={{ ...image, alt: { fr: '', en: '' } }} />
            <span class="visually-hidden">{editorWords.editImage[visit.lang]}, </span>
            {image.alt[visit.lang]}
          </a>
        </li>
      ))}
    </ul>
  );
}

function imagesPath(part: Part): string {
  return `${placeOf(part).editor}/images/${part.id}`;
}

async function loadPart(visit: Visit): Promise<Part> {
  const edited = await loadPage(visit);
  const id = visit.params['section'] ?? '';
  const images = imagesOf(edited.content, id);
  if (id === headingId) return { ...edited, id, images, items: [], holds: 'photo', isSingle: true };
  const section = found(edited.content.sections.find((one) => one.id === id && takesImages(one)));
  const others = section.kind === 'partners' ? 'logos' : 'images';
  return {
    ...edited,
    id,
    images,
    items: section.items ?? [],
    isSingle: section.kind === 'picture',
    holds: takesPortraits(section) ? 'portraits' : others,
  };
}

/** An item is known by its place and its title, so that a form opened before the items moved is refused. */
function itemField({ items }: Part): FormField<SectionItem> {
  return ask.one(editorWords.item, items, (item, lang) => ({
    value: `${items.indexOf(item) + 1} ${item.title.fr}`,
    label: item.title[lang],
  }));
}

function withPortrait({ content, id, items }: Part, chosen: SectionItem | null, image: string): PageContent {
  if (!chosen) return content;
  const shown = items.map((item) => (item === chosen ? { ...item, image } : item));
  return {
    ...content,
    sections: content.sections.map((one) => (one.id === id ? { ...one, items: shown } : one)),
  };
}

function descriptionFields({ holds }: Part): FormField<Omit<PageImage, 'id' | 'files'>> {
  return ask.group<Omit<PageImage, 'id' | 'files'>>({
    alt: altField(),
    credit: creditField.or(undefined).askedIf(holds === 'photo' || holds === 'images'),
    address: addressField.or(undefined).askedIf(holds === 'logos' || holds === 'images'),
  });
}
