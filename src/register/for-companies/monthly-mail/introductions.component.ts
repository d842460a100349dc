import {
  companyPath,
  introductionsTab,
  type MailedSource,
} from '#register/community/companies/company.rules.ts';
import { introductionsSentTo } from '../introductions/queries.ts';
import { isForCompany, isPending } from '../introductions/rules.ts';
import { monthlyWords } from './messages.ts';

/** It only counts them: a visitor's name must not outlive its erasure in the outbox. */
export const waitingIntroductionItems: MailedSource = async ({ ctx, lang, company }) => {
  const { length } = (await introductionsSentTo(ctx, company.ids)).filter(isForCompany).filter(isPending);
  const path = companyPath(company, introductionsTab);
  return length === 0 ? [] : [{ section: 'open', title: monthlyWords.waiting[lang](length), path }];
};
