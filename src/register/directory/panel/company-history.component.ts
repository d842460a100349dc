// An organisation's history as its own people read it: no note, no change of a value, no merge, and no mail but the reader's own.

import { inLang } from '#kit/base/i18n.ts';
import { timeOfId } from '#kit/base/ids.ts';
import { formatAmount } from '#kit/base/money.ts';
import { offered } from '#kit/context/areas.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type CompanyVisit, companyPath } from '#register/community/companies/company.rules.ts';
import { readContacts } from '#register/community/contacts/queries.ts';
import { membershipTab, priceText } from '#register/community/memberships/offer.rules.ts';
import { readMemberships } from '#register/community/memberships/queries.ts';
import { readReceipts } from '#register/community/memberships/receipt.queries.ts';
import { currentReceipt } from '#register/community/memberships/receipt.rules.ts';
import { withoutDuplicates } from '#register/community/memberships/rules.ts';
import { joiningWords } from '#register/for-companies/joining/messages.ts';
import { type HistoryEntry, newestFirst } from './history.rules.ts';
import { historyWords } from './messages.ts';
import { readAnswersOf, readMailTo } from './queries.ts';
import type { HistorySource } from './record.component.ts';
import { introductions } from './sources.component.ts';

const ownMail: HistorySource = async ({ ctx, lang, site }, subject, limit) =>
  (await readMailTo(ctx, subject, subject.reader?.email ?? '', limit)).map(({ at, title, isSent }) => ({
    kind: 'mail',
    when: at,
    label: historyWords[isSent || site.mail === 'outbox' ? 'received' : 'waitingMail'][lang],
    title,
  }));

/** Without the team's decision on them. */
const surveyAnswers: HistorySource = async ({ ctx, lang }, subject, limit) =>
  (await readAnswersOf(ctx, subject, limit)).map(({ at, name, title }) => ({
    kind: 'survey',
    when: at,
    label: historyWords.answer[lang],
    title,
    details: [name && historyWords.by[lang](name)],
  }));

/** A payment has no date of its own, so it is listed on the day of its receipt, or else with its membership. */
async function membershipEntries({ ctx, lang, company }: CompanyVisit): Promise<HistoryEntry[]> {
  const w = inLang(joiningWords, lang);
  const held = withoutDuplicates(await readMemberships(ctx, [company.id]));
  const receipts = await readReceipts(ctx.db, held);
  const common = { kind: 'change', path: companyPath(company, membershipTab) } as const;
  return held.flatMap((membership) => {
    const { id, year, paid } = membership;
    const receipt = currentReceipt(membership, receipts);
    const recorded: HistoryEntry = {
      ...common,
      when: timeOfId(id) ?? String(year),
      label: historyWords.membership[lang],
      title: w.membership(year),
      details: [priceText(membership, lang) || null, paid && !receipt ? w.paid : null],
    };
    if (!receipt?.cents) return [recorded];
    const details = [formatAmount(receipt.cents, lang)];
    return [
      { ...common, when: receipt.at, label: historyWords.receipt[lang], title: w.dues(year), details },
      recorded,
    ];
  });
}

/** The latest `limit` entries at most, the newest first. `sources` are those of the team's panel. */
export async function companyHistory(
  visit: CompanyVisit,
  sources: readonly HistorySource[],
  limit: number,
): Promise<HistoryEntry[]> {
  const contacts = await readContacts(visit.ctx, [visit.company.id]);
  const subject = { ...visit.company, addresses: contacts.flatMap((one) => one.email ?? []) };
  const read = await Promise.all([
    ...[...sources, ownMail, introductions, surveyAnswers].map((source) => source(visit, subject, limit)),
    membershipEntries(visit),
  ]);
  return newestFirst(offered(visit.ctx, read.flat()), civilDay).slice(0, limit);
}
