import { scopedPath } from '#kit/context/scope.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { type CompanyVisit, companyPath, companyVisit } from '#register/public.ts';
import { homeRefusals } from './messages.ts';
import { openSurvey } from './survey.actions.ts';

interface Survey {
  readonly own: CompanyVisit;
  readonly id: string;
}

/** The button that opens a survey. The page gives its label. */
export const surveyForm: DeclaredForm<Survey> = fieldForm({
  load: async (visit: Visit): Promise<Survey> => ({
    own: await companyVisit(visit),
    id: await hiddenField(visit, 'survey'),
  }),
  form: (_, { own, id }) => ({ path: companyPath(own.company), hidden: { survey: id }, button: '' }),
  act: (_, { own, id }) => openSurvey(own, id),
  refusals: homeRefusals,
  next: (secret, _, { own }) =>
    scopedPath('territory', own.company.territory, `/territoire/questionnaire/${secret}`),
  back: (_, { own }) => companyPath(own.company),
});
