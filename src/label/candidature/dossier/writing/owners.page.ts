import { ask } from '#kit/fields/ask.ts';
import { fieldForm, fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { dossierNavWords } from '../../../core/dossier.messages.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import { type Discussion, discussionAddress, ownDiscussion, visibleTeamwork } from './access.page.ts';
import { assignQuestions } from './actions.ts';
import { writingWords as w, writingRefusals } from './messages.ts';
import type { Teamwork, Writer } from './rules.ts';

/** « Nobody » is a choice of its own, so that a forgotten field takes no question from its owner. */
function ownerField({ writers }: Teamwork): FormField<Writer | 'none'> {
  return ask.one<Writer | 'none'>(w.owner, [...writers, 'none'], (one, lang) =>
    one === 'none' ? { value: one, label: w.nobody[lang] } : { value: one.id, label: one.name },
  );
}

export const ownerForm: DeclaredForm<Discussion> = fieldForm({
  load: ownDiscussion,
  fields: (_, { work }) => ({ owner: ownerField(work) }),
  form: ({ lang }, { path, from, work, question }) => ({
    path: `${path}/responsable`,
    hidden: { from },
    saved: { owner: work.owners.get(question.key) ?? ('none' as const) },
    folded: w.chooseOwner[lang],
    button: { label: w.assign[lang], kind: 'secondary' },
  }),
  act: ({ ctx, viewer }, { candidature: { slug }, question }, { values: { owner }, key }) =>
    assignQuestions(ctx, viewer, {
      slug,
      once: key,
      questions: [question.key],
      owner: owner === 'none' ? null : owner,
    }),
  refusals: {},
  back: (_, discussion) => discussionAddress(discussion),
});

/** /candidatures/:slug/dossier/responsables */
export const ownersForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const candidature = await ownDossier(visit);
    return { candidature, work: await visibleTeamwork(visit, candidature) };
  },
  fields: (_, { candidature, work }) => ({
    questions: ask
      .several(
        w.questions,
        candidature.call.content.criteria.flatMap((one) => one.questions),
        (question, lang) => {
          const owner = work.owners.get(question.key);
          return {
            value: question.key,
            label: question.ask[lang],
            hint: owner && w.ownedBy[lang](owner.name),
          };
        },
      )
      .codes({ REQUIRED: 'QUESTION_REQUIRED' }),
    owner: ownerField(work),
  }),
  page: ({ lang }, { candidature }) => ({
    title: dossierNavWords.owners[lang],
    lead: w.assignLead[lang],
    ...dossierFrame(lang, candidature),
    button: w.assign[lang],
  }),
  act: ({ ctx, viewer }, { candidature: { slug } }, { values: { questions, owner }, key }) =>
    assignQuestions(ctx, viewer, {
      slug,
      once: key,
      questions: questions.map((one) => one.key),
      owner: owner === 'none' ? null : owner,
    }),
  refusals: writingRefusals,
  next: (_, { path }) => path,
});
