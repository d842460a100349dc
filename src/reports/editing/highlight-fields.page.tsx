// The report form's questions about its highlights and its cover photograph.
import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { altField, creditField, photoFileField, photoLimits } from '#kit/fields/image-fields.ts';
import type { FileLimits } from '#kit/files/incoming-file.ts';
import { photoBytesMax } from '#kit/files/photo-upload.ts';
import { storeImage } from '#kit/files/stored-image.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Draft, Highlight, Photo } from '../core/rules.ts';
import { PhotoFigure } from '../reading/highlights.component.tsx';
import { readingWords } from '../reading/messages.ts';
import { highlightWords as w } from './messages.ts';

const highlightsMax = 6;
const textMax = 700;

/** An upload stops at a file above its limit, and loses the answers that follow. So a heavy photograph is read, and its field refuses it. */
export const uploadLimits: FileLimits = { ...photoLimits, maxBytes: 4 * photoLimits.maxBytes };

interface PhotoPlace {
  /** Of its posted names. */
  readonly prefix: string;
  readonly key: number;
  readonly stored: Photo | null;
  /** The longest side that is kept, in pixels. */
  readonly side: number;
}

/** Without a new file, the stored photograph stays and takes the description that is sent. */
function photoField(visit: Visit, { prefix, key, stored, side }: PhotoPlace): FormField<Photo | null> {
  const shown = stored && <PhotoFigure visit={visit} reportKey={key} photo={{ ...stored, credit: '' }} />;
  return ask
    .group({
      shown: ask.note('', shown).askedIf(stored !== null),
      file: photoFileField(stored ? w.replacePhoto : w.photo)
        .check(({ size }) => size > photoBytesMax && 'FILE_TOO_LARGE')
        .named(`${prefix}photo`)
        .optional(),
      alt: altField(prefix).ifBlank(null),
      credit: creditField.named(`${prefix}credit`).or(''),
      isRemoved: ask
        .tick(w.removePhoto)
        .named(`${prefix}removePhoto`)
        .askedIf(stored !== null),
    })
    .resolve<Photo | null>(
      async ({ file, alt, credit, isRemoved }) => {
        if (!file && isRemoved) return ok(null);
        const image = file
          ? await storeImage(visit.ctx.files, file, {
              width: side,
              height: side,
              format: 'jpeg',
            })
          : ok(stored);
        if (!image.ok) return refuse(...image.refusals.map((code) => ({ field: 'file', code })));
        if (!image.value) return alt || credit ? refuse({ field: 'file', code: 'PHOTO_MISSING' }) : ok(null);
        return alt
          ? ok({ ...image.value, alt, credit })
          : refuse({ field: `${prefix}altFr`, code: 'REQUIRED' });
      },
      (photo) => ({
        shown: null,
        file: null,
        alt: photo?.alt ?? null,
        credit: photo?.credit ?? '',
        isRemoved: false,
      }),
    );
}

/** Null for a place that is left blank, or whose highlight is removed. */
function highlightField(visit: Visit, draft: Draft, rank: number): FormField<Highlight | null> {
  const { lang } = visit;
  const stored = draft.settings.highlights?.[rank] ?? null;
  const prefix = `highlight-${rank + 1}-`;
  const fields = {
    title: ask.said(w.title, { max: 100 }).named(`${prefix}title`).ifBlank(null),
    text: ask
      .said(w.text, { hint: w.textHint[lang](textMax), lines: 4, max: textMax })
      .named(`${prefix}text`)
      .ifBlank(null),
    photo: photoField(visit, { prefix, key: draft.key, stored: stored?.photo ?? null, side: 1600 }),
    isRemoved: ask
      .tick(w.remove)
      .named(`${prefix}remove`)
      .askedIf(stored !== null),
  };
  const label = w.numbered[lang](rank + 1) + (stored ? readingWords.colon[lang] + stored.title[lang] : '');
  // A refused form opens them, since their files must be chosen again.
  const folded = visit.request.method === 'POST' || 'always';
  return ask.group(ask.section(label, fields, { kind: 'group', folded })).resolve<Highlight | null>(
    ({ title, text, photo, isRemoved }) => {
      if (isRemoved || !(title || text || photo)) return ok(null);
      if (title && text) return ok({ title, text, photo });
      const blanks = [...(title ? [] : ['title']), ...(text ? [] : ['text'])];
      return refuse(...blanks.map((field) => ({ field, code: 'REQUIRED' })));
    },
    (one) => ({ title: null, text: null, photo: null, ...one, isRemoved: false }),
  );
}

export function highlightsField(visit: Visit, draft: Draft): FormField<readonly Highlight[]> {
  const places = Array.from({ length: highlightsMax }, (_, rank) => rank);
  return ask
    .each(places, (rank) => highlightField(visit, draft, rank))
    .map<readonly Highlight[]>(
      (all) => all.flatMap((one) => one ?? []),
      (all) => places.map((rank) => all[rank] ?? null),
    );
}

export function coverField(visit: Visit, { key, settings }: Draft): FormField<Photo | null> {
  const stored = settings.cover ?? null;
  return photoField(visit, { prefix: 'cover-', key, stored, side: 2000 });
}
