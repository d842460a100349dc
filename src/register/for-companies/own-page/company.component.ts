import {
  type CompanyItem,
  type CompanySource,
  companyPath,
} from '#register/community/companies/company.rules.ts';
import { ownFigureWords } from './figures.messages.ts';
import { ownPageWords as w } from './messages.ts';
import { sentLogos, waitingChanges, waitingListingRequests } from './queries.ts';
import { ownFiguresTab, ownPageTab } from './rules.ts';
import { sentFigures } from './sent-figures.component.ts';

const answerShownMs = 30 * 86_400_000;

const editItems: CompanySource = async ({ ctx, lang, company }) => {
  const [changes, [logo]] = [await waitingChanges(ctx.db, company), await sentLogos(ctx.db, company)];
  const titles = [
    ...(changes.length > 0 || logo?.state === 'waiting' ? [w.waitingTitle] : []),
    ...(await waitingListingRequests(ctx.db, company)).map(({ kind }) => w[kind]),
  ];
  const path = companyPath(company, ownPageTab);
  return titles.map(
    (title): CompanyItem => ({
      section: 'ongoing',
      title: title[lang],
      details: [w.waitingState[lang]],
      path,
    }),
  );
};

const figureItems: CompanySource = async (visit) => {
  const since = new Date(visit.ctx.now().getTime() - answerShownMs);
  const path = companyPath(visit.company, ownFiguresTab);
  return (await sentFigures(visit))
    .filter(({ state, answeredAt }) => state !== 'withdrawn' && (answeredAt === null || answeredAt > since))
    .map(
      ({ title, state, refusal }): CompanyItem => ({
        section: 'ongoing',
        title,
        details: [ownFigureWords[state][visit.lang], refusal],
        path,
      }),
    );
};

/** For a company's first page: what waits for the team, and its recent answers about figures. */
export const ownPageItems: CompanySource = async (visit) => [
  ...(await editItems(visit)),
  ...(await figureItems(visit)),
];
