import { inLang } from '#kit/base/i18n.ts';
import type { CompanySource } from '#register/community/companies/company.rules.ts';
import { openSurveysOf } from './company.queries.ts';
import { titleIn } from './language.messages.ts';

const words = {
  survey: { fr: 'Enquête', en: 'Survey' },
  answer: { fr: 'Répondre', en: 'Answer' },
  answered: { fr: 'Réponse envoyée', en: 'Answer sent' },
} as const;

/** For a company's first page: the open surveys to which it was invited. */
export const surveyItems: CompanySource = async ({ ctx, lang, company }) => {
  const w = inLang(words, lang);
  return (await openSurveysOf(ctx, company)).map(({ campaign, hasAnswered }) =>
    hasAnswered
      ? {
          section: 'ongoing',
          area: 'surveys',
          title: titleIn(campaign, lang),
          details: [w.survey, w.answered],
        }
      : {
          section: 'todo',
          area: 'surveys',
          title: titleIn(campaign, lang),
          details: [w.survey],
          due: campaign.closesOn,
          action: w.answer,
          surveyId: campaign.id,
        },
  );
};
