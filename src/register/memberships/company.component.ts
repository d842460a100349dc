import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { CompanyItem, CompanySource } from '../companies/company.rules.ts';
import { readMemberships } from './queries.ts';

const words = {
  dues: { fr: (year: number) => `Cotisation ${year}`, en: (year: number) => `Dues for ${year}` },
  membership: { fr: (year: number) => `Adhésion ${year}`, en: (year: number) => `Membership for ${year}` },
  toPay: {
    fr: (amount: string, team: string) => `${amount} à régler à ${team}`,
    en: (amount: string, team: string) => `${amount} to pay to ${team}`,
  },
  paid: { fr: 'Cotisation payée', en: 'Dues paid' },
} as const;

/** For a company's first page: the dues that it owes, and its current memberships. */
export const duesItems: CompanySource = async ({ ctx, lang, company }) => {
  const w = inLang(words, lang);
  const thisYear = Number(civilDay(ctx.now()).slice(0, 4));
  const memberships = await readMemberships(ctx, [company.id]);
  return memberships.flatMap(({ year, paid, duesCents, category }): CompanyItem[] => {
    if (!paid && duesCents && year >= thisYear - 1) {
      const details = [w.toPay(formatAmount(duesCents, lang), company.territory.name)];
      return [{ section: 'todo', area: 'members', title: w.dues(year), details }];
    }
    const details = [category, paid ? w.paid : null];
    return year < thisYear
      ? []
      : [{ section: 'ongoing', area: 'members', title: w.membership(year), details }];
  });
};
