// What every form that takes a photograph asks.
import type { Said } from '../base/i18n.ts';
import type { FileLimits, IncomingFile } from '../files/incoming-file.ts';
import { paperAccept, pictureAccept } from '../files/photo-upload.ts';
import type { SentPhoto } from '../files/stored-image.ts';
import { ask } from './ask.ts';
import type { FormField, Label } from './form-field.ts';
import { imageWords } from './image.messages.ts';

export const photoLimits: FileLimits = { maxBytes: 15_000_000, allowed: ['png', 'jpeg'] };

export function photoFileField(label: Label): FormField<IncomingFile> {
  return ask.file(label, { hint: imageWords.imageHint, accept: pictureAccept });
}

/** A PDF, or photographs of its pages, which arrive as one PDF. The form's `files` allows `pdf` alone. */
export function paperField(label: Label, hint: Label): FormField<IncomingFile> {
  return ask.files(label, { hint, accept: paperAccept }).parse(([pdf]) => pdf, 'REQUIRED');
}

function altTexts(prefix: string): Said<FormField<string>> {
  return {
    fr: ask.text(imageWords.altFr, { hint: imageWords.altHint, max: 300 }).named(`${prefix}altFr`),
    en: ask.text(imageWords.altEn, { max: 300 }).named(`${prefix}altEn`).or(''),
  };
}

/** Posted as `<prefix>altFr` and `<prefix>altEn`. A language left blank falls back to the other. */
export function altField(prefix = ''): FormField<Said> {
  const { fr: french, en: english } = altTexts(prefix);
  return ask
    .group({ fr: french.ifBlank(''), en: english })
    .check(({ fr, en }) => fr + en === '' && { field: 'fr', code: 'REQUIRED' })
    .map<Said>(
      ({ fr, en }) => ({ fr: fr || en, en: en || fr }),
      ({ fr, en }) => ({ fr, en: en === fr ? '' : en }),
    );
}

export const creditField: FormField<string> = ask.text(imageWords.credit, { max: 200 });

/** The picture of a new record, if it has one. It must come last: what follows an oversized file is never read. */
export function newPhotoField(): FormField<SentPhoto | null> {
  const { fr, en } = altTexts('');
  return ask
    .group({
      files: photoFileField(imageWords.image).optional(),
      fr: fr.ifBlank(''),
      ...ask.section(imageWords.more, { credit: creditField.optional(), en }, { folded: true }),
    })
    .check((photo) => photo.files && photo.fr + photo.en === '' && { field: 'fr', code: 'REQUIRED' })
    .check((photo) => !photo.files && photo.fr !== '' && { field: 'files', code: 'PHOTO_MISSING' })
    .map(
      ({ files, credit, ...alt }) =>
        files && { files, credit, alt: { fr: alt.fr || alt.en, en: alt.en || alt.fr } },
    );
}
