import { civilDay } from '#kit/dates/instant.ts';
import { needNames, noticeLimit } from '#register/actors/needs/need.rules.ts';
import { openNeeds, readNeeds } from '#register/actors/needs/queries.ts';
import {
  type CompanyItem,
  type CompanySource,
  companyPath,
} from '#register/community/companies/company.rules.ts';
import { needsTab } from './answers.rules.ts';
import { needWords } from './messages.ts';

/** For a company's first page: the needs that lapse soon. */
export const needItems: CompanySource = async ({ ctx, lang, company }) => {
  const day = civilDay(ctx.now());
  const stored = (await readNeeds(ctx, [company.id])).get(company.id);
  return (stored ? openNeeds(stored, day, 'team') : [])
    .filter((need) => need.endsOn <= noticeLimit(day))
    .map(
      ({ kind, endsOn }): CompanyItem => ({
        section: 'todo',
        title: needWords.endsSoon[lang](needNames[kind][lang]),
        due: endsOn,
        path: `${companyPath(company, needsTab)}#f-${kind}`,
        action: needWords.review[lang],
      }),
    );
};
