import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { civilDay } from '#kit/dates/instant.ts';
import {
  type CompanyItem,
  type CompanySource,
  companyPath,
} from '#register/community/companies/company.rules.ts';
import { membershipTab, offerKey, priceText } from '#register/community/memberships/offer.rules.ts';
import { amountDue } from '#register/community/memberships/rules.ts';
import { joiningWords } from './messages.ts';
import { readOwnMemberships } from './queries.ts';

/** For a company's first page: the dues that it owes, its current memberships, and the one that it can take. */
export const duesItems: CompanySource = async ({ ctx, lang, company }) => {
  const w = inLang(joiningWords, lang);
  const thisYear = Number(civilDay(ctx.now()).slice(0, 4));
  const { held, offer, settings } = await readOwnMemberships(ctx, company);
  const tab = { area: 'members', path: companyPath(company, membershipTab) } as const;
  const items = held.toReversed().flatMap((row): CompanyItem[] => {
    const { year, paid, category } = row;
    const due = amountDue(row);
    if (due && year >= thisYear - 1) {
      const details = [w.toPay(formatAmount(due, lang), company.territory.name)];
      const payment = settings.paymentUrl && { path: settings.paymentUrl, action: w.pay };
      return [{ ...tab, section: 'todo', title: w.dues(year), details, ...payment }];
    }
    const details = [category, paid ? w.paid : null];
    return year < thisYear ? [] : [{ ...tab, section: 'ongoing', title: w.membership(year), details }];
  });
  if (!offer || !company.reader.isManager) return items;
  const { year, isRenewal, price } = offer;
  const offered: CompanyItem = {
    ...tab,
    section: isRenewal ? 'todo' : 'open',
    title: w.membership(year),
    details: [price && priceText(price, lang)],
    action: isRenewal ? w.renew : w.join,
    ...(price && { posts: { act: 'join', seen: offerKey(offer, settings) } }),
  };
  return [...items, offered];
};
