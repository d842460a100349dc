import type { ActScreens } from '#kit/http/route-line.ts';
import { questionnaireEditor } from '#kit/questionnaire/editor/screens.tsx';
import { siretFacts } from '#register/public.ts';
import { ownEvent } from '../core/access.page.ts';
import { readEvents } from '../core/queries.ts';
import { registrationsPath } from '../core/rules.ts';
import { whenText } from '../core/schedule.rules.ts';
import { editQuestions } from './actions.ts';
import { questionWords } from './messages.ts';
import { hasAnswers, questionsOfEvents, readQuestions } from './queries.ts';
import { questionsPath } from './rules.ts';

/** /territoire/evenements/:id/questionnaire */
export const questionsEditor: ActScreens = questionnaireEditor({
  refusals: {},
  load: async (visit) => {
    const event = await ownEvent(visit);
    return {
      event,
      path: questionsPath(event),
      name: event.title,
      crumbs: [{ path: registrationsPath(event), label: event.title }],
      intro: questionWords.intro[visit.lang],
      questionnaire: (await readQuestions(visit.ctx, event.id)).questionnaire,
      isAnswered: await hasAnswers(visit.ctx, event.id),
      ownFields: [],
      withoutFiles: true,
      withoutEligibility: true,
    };
  },
  save: ({ ctx }, { event }, sent, edit) => editQuestions(ctx, event.id, sent, edit),
  sources: async ({ ctx, lang }, { event }) => {
    const others = (await readEvents(ctx)).filter(({ id }) => id !== event.id).reverse();
    const questions = await questionsOfEvents(
      ctx,
      others.map(({ id }) => id),
    );
    return others.flatMap((other) => {
      const questionnaire = questions.get(other.id)?.questionnaire;
      const name = `${other.title}, ${whenText(other, lang)}`;
      return questionnaire ? [{ id: other.id, name, questionnaire }] : [];
    });
  },
  lookUp: siretFacts,
});
