import { ok } from '#kit/base/result.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { territoryUrl } from '../core/territory.page.ts';
import { type AnswerRefusal, answerCorrection, undoCorrection } from './corrections.actions.ts';
import { correctionWords } from './corrections.messages.ts';
import { answerable, answerName, type CorrectionFound, findCorrection } from './corrections.queries.ts';

export const correctionsPath = '/acteurs/corrections';

/** The answers, all sent at once. */
export const answersForm: DeclaredForm<CorrectionFound> = declareForm<
  CorrectionFound,
  Exclude<AnswerRefusal['code'], 'ALREADY_DONE'>,
  null
>({
  load: async ({ ctx, params }) => found(await findCorrection(ctx, params['id'] ?? '')),
  form: ({ lang }, asked) => ({
    path: `${correctionsPath}/${asked.id}`,
    questions: answerable(asked).flatMap((of): Question[] => [
      { kind: 'text', name: `answer-${answerName(of)}`, label: correctionWords.decision[lang] },
      { kind: 'long', name: `reason-${answerName(of)}`, label: correctionWords.why[lang] },
    ]),
    button: [],
  }),
  act: (visit, { id }, { form, once }) =>
    answerCorrection(visit.ctx, visit.viewer, {
      id,
      answerOf: (field) => form.text(`answer-${field}`),
      reasonOf: (field) => form.text(`reason-${field}`),
      shown: form.text('show') === 'chosen' ? 'chosen' : 'by rule',
      profileHref: (slug) => `${territoryUrl(visit)}/acteurs/${slug}`,
      once,
    }),
  refusals: correctionWords,
  back: (_, { id }) => `${correctionsPath}/${id}`,
});

/** Undoes what was accepted. Having nothing to undo is no error. */
export const correctionUndo: DeclaredForm<{ readonly id: string }> = declareForm({
  load: ({ params: { id = '' } }: Visit) => ({ id }),
  form: (_, { id }) => ({ path: `${correctionsPath}/${id}/annulation`, button: [] }),
  act: async ({ ctx, viewer }, { id }, { once }) => ok(await undoCorrection(ctx, viewer, { id, once })),
  refusals: {},
  back: (_, { id }) => `${correctionsPath}/${id}`,
});
