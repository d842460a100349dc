// A territory's cards and tables in words, for its page, its PDF and its annual report.

import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { commitmentStandingName } from '#label/parts.tsx';
import type { PublicCommitment } from '#label/public.ts';
import { type Level, levelText } from '#register/public.ts';
import type { Card, Figure, FigureKey } from '../core/figure.rules.ts';
import { resultWords } from '../core/messages.ts';
import { changeHeadlines } from '../core/progress.rules.ts';
import { territoryWords } from './messages.ts';
import type { LabelResults } from './rules.ts';

const cardFigures = [
  ['jobs', ['jobsBaseline', 'jobsPresent', 'jobsTarget', 'jobsFirstDeclared', 'jobsLastDeclared']],
  ['commitments', ['commitmentsKept', 'commitmentsPartly', 'commitmentsMissed']],
  [
    'plan',
    ['actionsOnCourse', 'actionsLate', 'actionsSilent', 'planSpent', 'planCosts', 'planReceived', 'planDue'],
  ],
  ['money', ['paid', 'recovered', 'committed', 'awards']],
  ['companies', ['companiesPresent', 'companiesBaseline', 'companiesTarget', 'champions']],
] as const;

/** A fictitious amount never leads a real territory's card. Without a known change, the present jobs do. */
export function cardsOf({ figures, isFictitious, plan }: LabelResults): Card[] {
  const find = (key: FigureKey): Figure =>
    figures.find((one) => one.key === key) ?? { key, value: null, href: null };
  const shown = cardFigures.filter(([key]) => key !== 'plan' || plan);
  return shown.map(([key, own]) => {
    const keys = key === 'jobs' ? [...changeHeadlines(figures), ...own] : own;
    const [first, jobs] = [find(keys[0] ?? own[0]), find('jobsPresent')];
    const real = first.isFictitious && !isFictitious ? { key: first.key, value: null, href: null } : first;
    const lead = key === 'jobs' && first.value === null && jobs.value !== null ? jobs : real;
    return {
      key,
      name: territoryWords[key],
      aim: null,
      figures: [lead, ...keys.map(find).filter((one) => one !== lead)],
    };
  });
}

export function pledgedText({ kind, amountCents, due }: PublicCommitment, lang: Lang): string {
  const w = inLang(territoryWords, lang);
  const amount = amountCents === null ? kind === 'cash' && w.unquantified : formatAmount(amountCents, lang);
  return [amount, kind === 'in_kind' && w.inKind, due && w.due(formatPartialDate(due, lang))]
    .filter(Boolean)
    .join(', ');
}

export function outcomeText({ standing }: PublicCommitment, lang: Lang): string {
  return standing === 'announced' || standing === 'valued'
    ? territoryWords.noOutcome[lang]
    : commitmentStandingName(standing, lang);
}

/** When it was delivered, and on whose word. */
export function outcomeDetails({ happened, isReported, otherOutcome }: PublicCommitment, lang: Lang): string {
  const w = inLang(territoryWords, lang);
  return [
    happened && formatPartialDate(happened, lang),
    isReported && w.selfReported,
    otherOutcome && w.otherOutcome(commitmentStandingName(otherOutcome, lang)),
  ]
    .filter(Boolean)
    .join(', ');
}

export interface TextTable {
  readonly head: readonly string[];
  readonly rows: string[][];
}

export function pledgeTable(commitments: readonly PublicCommitment[], lang: Lang): TextTable {
  const w = inLang(territoryWords, lang);
  return {
    head: [w.pledge, w.owner, w.pledged, w.delivered],
    rows: commitments.map((one) => [
      one.wording[lang] ?? one.wording.fr,
      one.owner,
      pledgedText(one, lang),
      [outcomeText(one, lang), outcomeDetails(one, lang), one.said?.[lang] ?? one.said?.fr]
        .filter(Boolean)
        .join(' · '),
    ]),
  };
}

export function indicatorTable({ progress }: LabelResults, lang: Lang): TextTable {
  const text = (level: Level | null): string => (level ? levelText(level, lang) : resultWords.unknown[lang]);
  return {
    head: territoryWords.indicatorHead[lang],
    rows: (progress?.indicators ?? [])
      .filter((one) => one.baseline || one.present || one.target)
      .map(({ name, baseline, present, target, state }) => [
        name[lang],
        text(baseline),
        state === 'not_measured' ? resultWords.notMeasured[lang] : text(present),
        target ? formatNumber(target.value, lang) : '',
      ]),
  };
}

/** No rows unless a site took over from a spreadsheet. */
export function declaredTable({ progress }: LabelResults, lang: Lang): TextTable {
  const measures = ['jobs', 'companies'] as const;
  const totals = (progress?.formerly?.totals ?? []).filter((one) =>
    measures.some((measure) => measure === one.measure),
  );
  return {
    head: [resultWords.year[lang], ...measures.map((measure) => territoryWords[measure][lang])],
    rows: [...Map.groupBy(totals, (one) => one.year)].map(([year, own]) => [
      String(year),
      ...measures.map((measure) => {
        const total = own.find((one) => one.measure === measure);
        return total ? formatNumber(total.value, lang) : resultWords.unknown[lang];
      }),
    ]),
  };
}
