// What the office's calls and awards add to a company's pages.
import { awardsTo, publicAmounts } from '#funding/public.ts';
import { callOrigin, sortCalls, withApplicantDetails } from '#intake/public.ts';
import { addressIn, inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { labelListing } from '#label/public.ts';
import type { HistorySource } from '#register/parts.tsx';
import { companySiret, type MailedSource } from '#register/public.ts';
import { fromOfficeWords } from './messages.ts';
import { followedOffice, nationalCalls, nationalListing, officeAwards } from './queries.ts';

/** The open national calls that a company can answer: a label is for territories. A team-only company's link says nothing of it. */
export const nationalCallItems: MailedSource = async ({ ctx, lang, company }) => {
  const calls = (await nationalCalls(ctx)).filter(
    (one) => one.phase === 'open' && one.kindKey !== labelListing.key,
  );
  if (calls.length === 0) return [];
  const details = company.isTeamOnly
    ? {}
    : { organisation: company.name, siret: (await companySiret(ctx, company)) ?? company.sirens[0] };
  return sortCalls(calls).map((call) => ({
    section: 'open',
    title: call.title[lang],
    details: [
      callOrigin({ ...call, kind: nationalListing }, lang),
      call.isRehearsal ? fromOfficeWords.rehearsal[lang] : null,
    ],
    due: call.closesOn,
    isRehearsal: call.isRehearsal,
    path: withApplicantDetails(addressIn(lang, call.path), details),
  }));
};

/** By SIREN. They are not stored as the company's facts, so they are in none of its totals. */
export const nationalAwardHistory: HistorySource = async ({ ctx, lang }, { sirens }) => {
  const w = inLang(fromOfficeWords, lang);
  const office = await followedOffice(ctx, ctx.territory?.id);
  if (!office || sirens.length === 0) return [];
  const local = new Set((await awardsTo(ctx, ...sirens)).map((one) => one.id));
  return officeAwards(office, ({ id, siren }) => sirens.includes(siren ?? '') && !local.has(id)).map(
    (award) => {
      const { committed, paid, recovered } = publicAmounts([award]);
      return {
        kind: 'application',
        when: award.day,
        label: committed > 0n ? w.award : w.cancelled,
        title: award.title,
        path: award.url,
        details: [
          committed > 0n ? w.paid(formatAmount(paid, lang), formatAmount(committed, lang)) : null,
          recovered > 0n ? w.recovered(formatAmount(recovered, lang)) : null,
          award.call[lang],
          office.content.name,
          award.standing === 'rehearsal' ? w.rehearsal : null,
        ],
      };
    },
  );
};
