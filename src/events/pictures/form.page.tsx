import { ok } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { photoRefusals } from '#kit/fields/image.messages.ts';
import { altField, creditField, photoFileField, photoLimits } from '#kit/fields/image-fields.ts';
import { imageRefusals } from '#kit/files/images.ts';
import { storePhoto } from '#kit/files/stored-image.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import { ownEvent } from '../core/access.page.ts';
import { eventWords } from '../core/messages.ts';
import { registrationsPath } from '../core/rules.ts';
import { pictureSize, setPicture } from './actions.ts';
import { pictureWords as w } from './messages.ts';
import { EventPicture } from './picture.component.tsx';

/** /territoire/evenements/:id/image */
export const pictureForm: ActScreens = fieldScreens({
  load: ownEvent,
  fields: (_, { picture }) => ({
    files: picture ? photoFileField(w.otherFile).optional() : photoFileField(w.file),
    alt: altField(),
    credit: creditField.optional(),
    remove: ask.tick(w.remove).askedIf(picture !== null),
  }),
  page: (visit, event) => ({
    title: w.title[visit.lang],
    lead: w.lead[visit.lang],
    crumbs: [{ path: registrationsPath(event), label: event.title }],
    before: <EventPicture visit={visit} event={event} />,
    saved: event.picture ?? {},
    button: eventWords.save[visit.lang],
  }),
  act: async ({ ctx }, event, { values: { files, alt, credit, remove }, key }) => {
    if (remove && !files) return setPicture(ctx, event.id, null, key);
    const picture = files
      ? await storePhoto(ctx.files, { files, alt, credit }, pictureSize)
      : ok({ ...found(event.picture), alt, credit });
    return picture.ok ? setPicture(ctx, event.id, picture.value, key) : picture;
  },
  refusals: { ...imageRefusals, ...photoRefusals },
  files: photoLimits,
});
