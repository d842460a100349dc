// Adds a picture or a data block to an answer without the editor.
import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { imageWords } from '#kit/fields/image.messages.ts';
import { photoFileField, photoLimits } from '#kit/fields/image-fields.ts';
import type { FormScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { BlockChoice } from '#register/public.ts';
import type { CallQuestion } from '../../../model/call-content.rules.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidatures/queries.ts';
import { saveAnswer } from '../answers/actions.ts';
import { limitRefusals } from '../answers/messages.ts';
import { editableText, questionPlace } from '../answers/rules.ts';
import { findAnswer } from '../draft.queries.ts';
import { storePicture } from './actions.ts';
import { embedRefusals, embedWords } from './messages.ts';
import { blockEmbed, withEmbed } from './offers.rules.ts';
import { pictureRefusals } from './pictures.page.ts';
import { blockChoices } from './resolve.queries.ts';

interface Inserting {
  readonly candidature: Candidature;
  readonly question: CallQuestion;
  readonly choices: readonly BlockChoice[];
}

async function load(visit: Visit): Promise<Inserting> {
  const candidature = await ownDossier(visit);
  const { question } = found(questionPlace(candidature.call.content, visit.params['key'] ?? ''));
  return { candidature, question, choices: await blockChoices(visit.ctx, candidature, visit.lang) };
}

export const insertForm: FormScreens = fieldScreens({
  load,
  files: photoLimits,
  fields: (_, { choices }) =>
    ask
      .group({
        block: ask.one(embedWords.block, choices, ({ id, label }) => ({ value: id, label })).optional(),
        description: ask
          .text(embedWords.description, { hint: embedWords.descriptionHint, max: 300 })
          .ifBlank(''),
        files: photoFileField(imageWords.image).optional(),
      })
      .check(
        ({ files, description }) => files && description === '' && { field: 'description', code: 'REQUIRED' },
      )
      .check(
        ({ files, description }) => !files && description !== '' && { field: 'files', code: 'PHOTO_MISSING' },
      ),
  page: ({ lang }, { candidature, question }) => {
    const w = inLang(embedWords, lang);
    const frame = dossierFrame(lang, candidature);
    const path = `/candidatures/${candidature.slug}/dossier/questions/${question.key}`;
    const crumbs = [...frame.crumbs, { path, label: question.ask[lang] }];
    return { ...frame, crumbs, title: w.insertTitle, lead: w.insertLead, button: w.insert };
  },
  act: async ({ ctx, viewer }, { candidature, question }, { values: { block, description, files } }) => {
    if (!block && !files) return refuse('NOTHING_CHOSEN');
    const image = files && (await storePicture(ctx, files));
    if (image && !image.ok) return refuse(...image.refusals.map((code) => ({ field: 'files', code })));
    const saved = await findAnswer(ctx, candidature.id, question.key);
    let text = editableText(saved);
    if (block) text = withEmbed(text, blockEmbed(block));
    if (image) text = withEmbed(text, { kind: 'image', id: image.value.id, label: description });
    const done = await saveAnswer(ctx, viewer, {
      slug: candidature.slug,
      question: question.key,
      text,
      syntax: 2,
      assets: image ? [{ kind: 'image', content: image.value }] : [],
      blankReason: null,
      readiness: saved?.readiness ?? 'in_progress',
      version: saved?.version ?? 0,
    });
    if (done.ok) return ok(null);
    return refuse(
      ...done.refusals.map((one) => (one.code === 'STALE' ? 'ANSWER_CHANGED' : { ...one, field: null })),
    );
  },
  refusals: { ...pictureRefusals, ...embedRefusals, ...limitRefusals },
});
