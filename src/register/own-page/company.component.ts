import { type CompanySource, companyPath } from '../companies/company.rules.ts';
import { ownPageWords } from './messages.ts';
import { sentLogos, waitingChanges } from './queries.ts';
import { ownPageTab } from './rules.ts';

/** For a company's first page: an edit that waits for the team. */
export const ownPageItems: CompanySource = async ({ ctx, lang, company }) => {
  const [changes, [logo]] = [await waitingChanges(ctx.db, company), await sentLogos(ctx.db, company)];
  if (changes.length === 0 && logo?.state !== 'waiting') return [];
  const [title, state] = [ownPageWords.waitingTitle[lang], ownPageWords.waitingState[lang]];
  return [{ section: 'ongoing', title, details: [state], path: companyPath(company, ownPageTab) }];
};
