import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import {
  type CompanyItem,
  type CompanySource,
  type CompanyVisit,
  companyPath,
  introductionsTab,
} from '#register/community/companies/company.rules.ts';
import { senderText } from './mail.messages.ts';
import { introductionWords } from './messages.ts';
import { introductionsSentTo } from './queries.ts';
import { companySideWords } from './request.messages.ts';
import { isForCompany, mayHaveMet } from './rules.ts';
import { readShows } from './shows.queries.ts';
import { teamWords } from './team.messages.ts';

/** For a company's first page: the requests to answer, the outcomes to give, and a link to the others. */
export const introductionItems: CompanySource = async ({ ctx, lang, company }) => {
  const w = inLang(companySideWords, lang);
  const rows = (await introductionsSentTo(ctx, company.ids)).filter(isForCompany);
  const path = companyPath(company, introductionsTab);
  const showOf = await readShows(
    ctx,
    rows.filter((row) => row.isAsked),
  );
  const todo = rows.flatMap((row): CompanyItem[] => {
    const awaitsOutcome =
      row.answer === 'accepted' &&
      row.isAsked &&
      row.companyOutcome === null &&
      mayHaveMet(showOf(row), civilDay(ctx.now()));
    if ((row.answer !== null || row.hasLapsed) && !awaitsOutcome) return [];
    const title = (awaitsOutcome ? w.toReport : w.toAnswer)(senderText(row.sender));
    return [{ section: 'todo', title, path: `${path}#demande-${row.id}`, action: w.answer }];
  });
  if (rows.length === todo.length) return todo;
  const details = [teamWords.count[lang](rows.length)];
  return [...todo, { section: 'ongoing', title: introductionWords.title[lang], details, path }];
};

/** How many requests a company has received for one mission, and where it reads them. */
export async function meetingRequests(
  { ctx, company }: CompanyVisit,
  mission: string,
): Promise<{ readonly count: number; readonly path: string }> {
  const rows = (await introductionsSentTo(ctx, company.ids)).filter(isForCompany);
  return {
    count: rows.filter((row) => row.mission === mission).length,
    path: companyPath(company, introductionsTab),
  };
}
