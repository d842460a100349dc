import type { Lang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { fieldsOf, type Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import { applicationQuestions } from '../applications/apply.page.tsx';
import { filingWords } from '../applications/drafts.messages.ts';
import { mayCorrect, statementValues } from '../applications/forms.rules.ts';
import { findApplication } from '../applications/queries.ts';
import { callCrumbs } from '../calls/call.component.tsx';
import { type Application, storedStatements } from '../model/application.rules.ts';
import { applicationPath, exchangesPath } from '../model/paths.rules.ts';
import { correctApplication, stopUnlessSide } from './actions.ts';
import { exchangeRefusals, exchangeWords } from './messages.ts';

/** The fields of the application form that a correction may change. */
export function correctableQuestions(application: Application, lang: Lang): Question[] {
  const values = statementValues(storedStatements(application));
  return fieldsOf(applicationQuestions(lang, application.call, application.filedOn), lang).filter(
    ({ name }) => name in values || name.startsWith('reply'),
  );
}

/** /financements/dossiers/:id/correction */
export const correctionForm = actScreens<Application, string, unknown>({
  refusals: exchangeRefusals,
  load: async (visit) => {
    const hand = actionContextOf(visit);
    const application = found(await findApplication(hand, visit.params['id']));
    stopUnlessSide(hand, application, 'applicant');
    return application;
  },
  page: (visit, application) => {
    const { lang } = visit;
    return {
      title: filingWords.correct[lang],
      lead: exchangeWords.correctionLead[lang],
      crumbs: [
        ...callCrumbs(lang, application.call),
        { path: applicationPath(application.id), label: application.title },
      ],
      closed: mayCorrect(application, actionContextOf(visit).today)
        ? null
        : exchangeRefusals.NO_CORRECTION_ASKED[lang],
      saved: statementValues(storedStatements(application)),
      questions: correctableQuestions(application, lang),
      button: exchangeWords.sendCorrection[lang],
    };
  },
  act: (visit, application, sent) => correctApplication(actionContextOf(visit), application, sent),
  next: (_, __, { id }) => `${exchangesPath(id)}?fait=correction`,
});
