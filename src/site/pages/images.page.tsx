import { inLang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { eachMandate } from '#kit/context/viewer.ts';
import { imageRefusals } from '#kit/files/images.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { editorWords } from '../core/editor.messages.ts';
import { SiteReader, saidValues, siteRefusals } from '../core/form-reader.rules.ts';
import { headingId, imagesOf, type PageImage, pages, takesImages, withImages } from '../core/page.rules.ts';
import { mayEditSite, pageVerbs } from '../core/permissions.ts';
import { siteState } from '../core/site.queries.ts';
import {
  descriptionQuestions,
  imageResponse,
  readDescription,
  uploadedBytes,
} from '../posts/images.page.tsx';
import { postImageRefusals, siteWords } from '../posts/messages.ts';
import { storePageImage } from './actions.ts';
import { draftQuestions, formPage, loadPage, saveEdit } from './editing.page.ts';
import { PageFigure } from './image.component.tsx';
import { imageUses, type Page } from './queries.ts';

const refusals = {
  ...siteRefusals,
  ...imageRefusals,
  ...postImageRefusals,
  FILE_TYPE_NOT_ALLOWED: siteRefusals.FILE_TYPE_NOT_ALLOWED,
};
type Refusal = keyof typeof refusals;

/** The heading or a section of a page. */
interface Part extends Page {
  readonly id: string;
  readonly holds: 'photo' | 'logos' | 'images';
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
export const addImageScreens = actScreens<Part, Refusal, string>({
  load: loadPart,
  page: (visit, part) => {
    const w = inLang(editorWords, visit.lang);
    const { image, addImage } = inLang(siteWords, visit.lang);
    const edit = (one: PageImage): string => visit.href(`${imagesPath(part)}/${one.id}`);
    return {
      ...formPage(visit, part),
      title: w[part.holds],
      lead: w[`${part.holds}Lead`],
      button: part.holds === 'photo' ? w.save : addImage,
      before: part.images.length > 0 && (
        <ul class="page-images">
          {part.images.map((one) => (
            <li key={one.id}>
              <PageFigure visit={visit} image={{ ...one, address: undefined }} />
              <a href={edit(one)} aria-label={`${w.editImage} — ${one.alt[visit.lang]}`}>
                {w.editImage}
              </a>
            </li>
          ))}
        </ul>
      ),
      questions: [
        { kind: 'files', name: 'files', label: image, hint: w.imageHint, accept: '.jpg,.jpeg,.png,.svg' },
        ...imageQuestions(visit, part),
        ...draftQuestions(visit, part),
      ],
    };
  },
  act: async (visit, part, sent) => {
    const read = new SiteReader(sent.form);
    if (sent.files.length === 0) read.object('files', 'REQUIRED');
    const typed = read.result(readImage(read));
    if (!typed.ok) return typed;
    const files = await storePageImage(visit.ctx, await uploadedBytes(sent), part.holds === 'logos');
    if (!files.ok) return files;
    const image = { ...typed.value, id: newId(visit.ctx.now()), files: files.value };
    const images = part.holds === 'photo' ? [image] : [...part.images, image];
    return saveEdit(visit, part, ok(withImages(part.content, part.id, images)), sent);
  },
  refusals,
  reloads: true,
  files: { maxBytes: 15_000_000, allowed: ['png', 'jpeg', 'svg'] },
  next: (path, _, part) => (part.holds === 'logos' ? imagesPath(part) : path),
});

/** Corrects an image's description, moves it or removes it. */
export const editImageScreens = actScreens<Part & { readonly image: PageImage }, Refusal, string>({
  load: async (visit) => {
    const part = await loadPart(visit);
    return { ...part, image: found(part.images.find((one) => one.id === visit.params['image'])) };
  },
  page: (visit, { image, ...part }) => {
    const w = inLang(editorWords, visit.lang);
    const position: Question = { kind: 'number', name: 'position', label: w.imagePosition, optional: true };
    return {
      ...formPage(visit, part),
      title: w.editImage,
      before: <PageFigure visit={visit} image={image} />,
      button: [
        { label: w.save },
        { label: siteWords.removeImage[visit.lang], kind: 'danger', name: 'remove', value: 'yes' },
      ],
      questions: [
        ...imageQuestions(visit, part),
        ...(part.images.length > 1 ? [position] : []),
        ...draftQuestions(visit, part),
      ],
      values: {
        ...saidValues('alt', image.alt),
        credit: image.credit,
        address: image.address,
        position: String(part.images.indexOf(image) + 1),
      },
    };
  },
  act: (visit, { image, ...part }, sent) => {
    const read = new SiteReader(sent.form);
    const images = part.images.filter((one) => one !== image);
    if (!read.has('remove')) {
      const at = read.has('position') ? read.count('position', 1, 999) - 1 : part.images.indexOf(image);
      images.splice(at, 0, { ...image, ...readImage(read) });
    }
    return saveEdit(visit, part, read.result(withImages(part.content, part.id, images)), sent);
  },
  refusals,
  reloads: true,
  next: (path) => path,
});

function imagesPath({ name, id }: Part): string {
  return `${pages[name].editor}/images/${id}`;
}

async function loadPart(visit: Visit): Promise<Part> {
  const edited = await loadPage(visit);
  const id = visit.params['section'] ?? '';
  const images = imagesOf(edited.content, id);
  if (id === headingId) return { ...edited, id, images, holds: 'photo' };
  const { kind } = found(edited.content.sections.find((one) => one.id === id && takesImages(one)));
  return { ...edited, id, images, holds: kind === 'partners' ? 'logos' : 'images' };
}

function imageQuestions({ lang }: Visit, { holds }: Part): Question[] {
  const w = inLang(editorWords, lang);
  const link: Question = {
    kind: 'text',
    name: 'address',
    label: w.address,
    hint: w.addressHint,
    optional: true,
  };
  const described = descriptionQuestions(lang);
  if (holds === 'logos') return [...described.filter((one) => one.name !== 'credit'), link];
  return holds === 'photo' ? described : [...described, link];
}

function readImage(read: SiteReader): Omit<PageImage, 'id' | 'files'> {
  const { alt, credit } = readDescription(read);
  return {
    alt: { fr: alt.fr, en: alt.en || alt.fr },
    credit: credit ?? undefined,
    address: read.link('address'),
  };
}
