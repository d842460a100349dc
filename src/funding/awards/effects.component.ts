import { inLang, type Lang } from '#kit/base/i18n.ts';
import { type Cents, formatAmount } from '#kit/base/money.ts';
import { formatShare } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { PdfFact } from '#kit/pdf/pdf-document.ts';
import { leverageOf } from '../calls/ceilings.rules.ts';
import { fundingWords, instrumentNames } from '../core/messages.ts';
import { portfolioWords } from '../ledger/position.messages.ts';
import type { Award, Partner } from '../model/application.rules.ts';
import { acceptedReports, lastResult } from '../model/application-state.rules.ts';
import { type MeasureName, measures, measuresShown } from '../model/results.rules.ts';
import { resultText } from './reporting.messages.ts';

export function leverageSaid(publicCents: Cents, partners: readonly Partner[], lang: Lang): string {
  const w = inLang(portfolioWords, lang);
  const leverage = leverageOf(publicCents, partners);
  if (leverage === null) return fundingWords.unknown[lang];
  const ratio = w.perEuro(formatAmount(BigInt(leverage.hundredths), lang));
  return leverage.partial ? `${ratio} ${w.partial}` : ratio;
}

/** What the money obtained, as the portfolio and the auditor's report both say it. All of it is public. */
export function awardEffects(award: Award, lang: Lang): PdfFact[] {
  const w = inLang(portfolioWords, lang);
  const { stake, seat, cents, partners } = award.proposal;
  const result = (name: MeasureName) => {
    const last = lastResult(award, name);
    if (last === null) return fundingWords.unknown[lang];
    const figure = resultText(name, last.value, lang);
    return `${figure} (${w.reported(formatPartialDate(last.day, lang))})`;
  };
  return [
    { label: fundingWords.instrument[lang], value: instrumentNames[award.instrument][lang] },
    ...(stake === null ? [] : [{ label: w.stake, value: formatShare(stake, lang) }]),
    ...(seat === null ? [] : [{ label: w.seat, value: seat }]),
    ...(award.instrument === 'grant'
      ? []
      : [{ label: w.leverage, value: leverageSaid(cents, partners, lang) }]),
    ...measuresShown(award.call, acceptedReports(award)).map((name) => ({
      label: measures[name].name[lang],
      value: result(name),
    })),
  ];
}

export function effectDefinitions(awards: readonly Award[], lang: Lang): PdfFact[] {
  const used = new Set(awards.flatMap((one) => measuresShown(one.call, acceptedReports(one))));
  return [...used].map((one) => ({ label: measures[one].name[lang], value: measures[one].definition[lang] }));
}
