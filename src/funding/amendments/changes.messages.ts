import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatShare } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { worded } from '#kit/http/objection.ts';
import { applicationWords, stepWords } from '../applications/messages.ts';
import { fundingWords } from '../core/messages.ts';
import { repaymentFacts } from '../core/repayment.messages.ts';
import { conditionSaid } from '../core/tranche.messages.ts';
import type { Amendment, Proposal } from '../model/application.rules.ts';
import { formatIdentity } from '../model/beneficiary.rules.ts';
import type { Instrument } from '../model/call.rules.ts';
import { amendmentWords } from './messages.ts';

export function amendmentTitle({ decision }: Amendment, lang: Lang): string {
  return decision
    ? worded(amendmentWords.numbered, { text: `${decision.number}` }, lang)
    : amendmentWords.draft[lang];
}

/** What differs, as item, before and after. The page and the document show the same rows. */
export function changesOf(amendment: Amendment, lang: Lang): [string, string, string][] {
  const [w, names, said] = [
    inLang(amendmentWords, lang),
    inLang(fundingWords, lang),
    inLang(applicationWords, lang),
  ];
  const { before } = amendment;
  const row = (item: string, text: (side: Amendment['before']) => string): [string, string, string] => [
    item,
    text(before),
    text(amendment),
  ];
  const ranks = new Set([...before.terms.tranches, ...amendment.terms.tranches].map((one) => one.rank));
  const tranches = [...ranks]
    .sort((a, b) => a - b)
    .map((rank) =>
      row(`${names.tranche} ${rank}`, ({ terms }) => {
        const one = terms.tranches.find((tranche) => tranche.rank === rank && tranche.cents > 0n);
        return one
          ? worded(
              amendmentWords.tranche,
              { amount: one.cents, day: one.dueOn, text: conditionSaid(one, lang) },
              lang,
            )
          : w.noTranche;
      }),
    );
  return [
    row(names.beneficiary, ({ holder }) => `${holder.beneficiary}, ${formatIdentity(holder, lang)}`),
    row(w.organisation, ({ holder }) =>
      holder.organisationId === before.holder.organisationId ? w.formerTeam : w.newTeam,
    ),
    row(names.total, ({ terms }) => formatAmount(terms.cents, lang)),
    ...tranches,
    row(said.stake, ({ terms }) => (terms.stake === null ? '' : formatShare(terms.stake, lang))),
    row(said.partner, ({ terms }) =>
      terms.partners.map(({ name, cents }) => `${name} (${formatAmount(cents, lang)})`).join(', '),
    ),
    row(said.yearlyReportOn, ({ terms }) =>
      terms.yearlyReportOn ? formatPartialDate(terms.yearlyReportOn, lang) : stepWords.noYearly[lang],
    ),
    row(said.finalReportOn, ({ terms }) => formatPartialDate(terms.finalReportOn, lang)),
  ].filter(([, from, to]) => from !== to);
}

/** The same for the repayment terms, which the public does not read. */
export function repaymentChanges(
  { before, terms }: Amendment,
  instrument: Instrument,
  lang: Lang,
): [string, string, string][] {
  const sideOf = ({ repayment }: Proposal): Map<string, string> =>
    new Map(
      repaymentFacts(instrument, repayment, lang).map(({ name, label, value }) => [
        label,
        // Two versions of a contract may have the same name.
        name === 'contract' ? `${value} (${repayment?.contract?.sha256.slice(0, 8)})` : value,
      ]),
    );
  const [was, now] = [sideOf(before.terms), sideOf(terms)];
  return [...new Set([...was.keys(), ...now.keys()])]
    .map((label): [string, string, string] => [label, was.get(label) ?? '—', now.get(label) ?? '—'])
    .filter(([, from, to]) => from !== to);
}
