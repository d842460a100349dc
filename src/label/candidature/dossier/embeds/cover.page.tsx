import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { imageWords } from '#kit/fields/image.messages.ts';
import { altField, creditField, photoFileField, photoLimits } from '#kit/fields/image-fields.ts';
import type { FormScreens } from '#kit/forms/act-screens.tsx';
import { dossierWords } from '../../../core/dossier.messages.ts';
import { fileId } from '../../../model/rich-answer.rules.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import { draftImages } from '../answers/rules.ts';
import { saveCover, storePicture } from './actions.ts';
import { embedWords } from './messages.ts';
import { pictureRefusals } from './pictures.page.ts';
import { coverAmong, readAssets } from './queries.ts';

export const coverForm: FormScreens = fieldScreens({
  load: async (visit) => {
    const candidature = await ownDossier(visit);
    return { candidature, cover: coverAmong(await readAssets(visit.ctx, candidature.id)) };
  },
  files: photoLimits,
  fields: {
    act: ask.hidden(),
    alt: altField(),
    credit: creditField.optional(),
    files: photoFileField(imageWords.image).ifBlank(null),
  },
  page: ({ lang, href }, { candidature, cover }) => {
    const w = inLang(embedWords, lang);
    const remove = { label: w.removeCover, kind: 'secondary', name: 'act', value: 'remove' } as const;
    return {
      ...dossierFrame(lang, candidature),
      title: w.cover,
      lead: w.coverLead,
      closed: mayStillChange(candidature.state) ? null : dossierWords.closed[lang],
      saved: { alt: cover?.alt, credit: cover?.credit },
      before: cover && (
        <img
          class="answer-cover"
          src={href(`${draftImages(candidature.slug)}/${fileId(cover)}`)}
          alt={cover.alt[lang]}
        />
      ),
      button: [{ label: dossierWords.save[lang] }, ...(cover ? [remove] : [])],
    };
  },
  act: async ({ ctx }, { candidature, cover }, { values: { act, alt, credit, files } }) => {
    if (act === 'remove') return saveCover(ctx, candidature, null);
    const image = files ? await storePicture(ctx, files) : cover && ok(cover);
    if (!image) return refuse({ field: 'files', code: 'FILE_TYPE_NOT_ALLOWED' } as const);
    if (!image.ok) return refuse(...image.refusals.map((code) => ({ field: 'files', code })));
    const { sha256, width, height } = image.value;
    return saveCover(ctx, candidature, { sha256, width, height, alt, credit });
  },
  next: (_, { path }) => path,
  refusals: pictureRefusals,
});
