// Sets the width and the row of an answer's pictures without the editor.
import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { pictureRowWords } from '#kit/formats/picture-rows.messages.ts';
import { widthChoices, widthLabel } from '#kit/formats/picture-rows.ts';
import { type Embed, type PictureLayout, richParts, withPictureLayouts } from '#kit/formats/rich-text.ts';
import type { FormScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { CallQuestion } from '../../../model/call-content.rules.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidatures/queries.ts';
import { saveAnswer } from '../answers/actions.ts';
import { limitRefusals } from '../answers/messages.ts';
import { draftImages, editableText, questionPlace } from '../answers/rules.ts';
import { findAnswer, type SavedAnswer } from '../draft.queries.ts';
import { embedRefusals, embedWords } from './messages.ts';
import { pictureRefusals } from './pictures.page.ts';

interface ListedPicture extends Embed {
  /** Names its fields, and stays when a colleague adds or moves another picture. */
  readonly key: string;
  readonly followsPicture: boolean;
}

interface Arranging {
  readonly candidature: Candidature;
  readonly question: CallQuestion;
  readonly saved: SavedAnswer | null;
  readonly pictures: readonly ListedPicture[];
}

function picturesOf(text: string): ListedPicture[] {
  const uses = new Map<string, number>();
  return richParts(text).flatMap((part, rank, parts) => {
    if (part.kind !== 'image') return [];
    const use = (uses.get(part.id) ?? 0) + 1;
    uses.set(part.id, use);
    return { ...part, key: `${part.id}-${use}`, followsPicture: parts[rank - 1]?.kind === 'image' };
  });
}

async function load(visit: Visit): Promise<Arranging> {
  const candidature = await ownDossier(visit);
  const { question } = found(questionPlace(candidature.call.content, visit.params['key'] ?? ''));
  const saved = await findAnswer(visit.ctx, candidature.id, question.key);
  return { candidature, question, saved, pictures: picturesOf(editableText(saved)) };
}

function pictureFields(
  { lang, href }: Visit,
  { slug }: Candidature,
  { id, key, label, width, followsPicture }: ListedPicture,
  rank: number,
): FormField<PictureLayout> {
  const w = inLang(pictureRowWords, lang);
  const widths = [0, ...widthChoices(width)];
  const choiceOf = (one: number) => ({
    value: String(one),
    label: one ? widthLabel(one, lang) : w.automatic,
  });
  const thumbnail = id && <img class="answer-thumbnail" src={href(`${draftImages(slug)}/${id}`)} alt="" />;
  const fields = {
    thumbnail: ask
      .note('', thumbnail || <p class="muted">{embedWords.missingImage[lang]}</p>)
      .named(`picture-${key}`),
    width: ask.one(w.width, widths, choiceOf).named(`width-${key}`),
    isBeside: (followsPicture
      ? ask.tick(w.beside)
      : ask.hidden().map(
          () => false,
          () => '',
        )
    ).named(`beside-${key}`),
  };
  const title = embedWords.pictureNumber[lang](rank + 1) + (label && ` (${label})`);
  return ask.group(ask.section(title, fields, { kind: 'group' })).map<PictureLayout>(
    (values) => values,
    (layout) => ({ thumbnail: null, width: layout.width ?? 0, isBeside: layout.isBeside ?? false }),
  );
}

export const layoutForm: FormScreens = fieldScreens({
  load,
  fields: (visit, { candidature, pictures }) =>
    ask.each(pictures, (picture, rank) => pictureFields(visit, candidature, picture, rank)),
  page: ({ lang }, { candidature, question, pictures }) => {
    const w = inLang(embedWords, lang);
    const frame = dossierFrame(lang, candidature);
    const path = `/candidatures/${candidature.slug}/dossier/questions/${question.key}`;
    return {
      ...frame,
      crumbs: [...frame.crumbs, { path, label: question.ask[lang] }],
      title: w.layoutTitle,
      lead: w.layoutLead,
      instead: pictures.length === 0 && <p class="muted">{w.noPicture}</p>,
      saved: pictures,
      button: w.applyLayout,
    };
  },
  act: async ({ ctx, viewer }, { candidature, question, saved, pictures }, { values }) => {
    if (!saved || pictures.length === 0) return refuse('NO_PICTURE');
    const done = await saveAnswer(ctx, viewer, {
      ...saved,
      slug: candidature.slug,
      question: question.key,
      text: withPictureLayouts(saved.text, (rank) => values[rank]),
    });
    if (done.ok) return ok(null);
    return refuse(
      ...done.refusals.map((one) => (one.code === 'STALE' ? 'ANSWER_CHANGED' : { ...one, field: null })),
    );
  },
  refusals: { ...pictureRefusals, ...embedRefusals, ...limitRefusals, NO_PICTURE: embedWords.noPicture },
});
