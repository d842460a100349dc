// What is asked about an action, a funder or the main targets. A form shows what is known, and stores what differs from it.
import type { Lang, Said } from '#kit/base/i18n.ts';
import { exactValue, valueText } from '#kit/blocks/value.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField, Label } from '#kit/fields/form-field.ts';
import {
  type ActionProgress,
  type FunderProgress,
  type NewsContent,
  noNews,
  reportedStates,
  type TargetProgress,
  type YearAmounts,
} from '../../model/progress.rules.ts';
import { actionStateNames, newsWords as w } from './messages.ts';

const textMax = 1000;

function said(text: (lang: Lang) => string): Said {
  return { fr: text('fr'), en: text('en') };
}

function amountField(label: Label, years: readonly YearAmounts[], year: number): FormField<number | null> {
  const planned = exactValue(years.find((one) => one.year === year)?.plannedCents ?? null, 'cents');
  const hint = said((lang) => w.planned[lang](valueText(planned, lang, 'full')));
  return ask.amount(label, { min: 0, width: 'short', hint }).map(Number, BigInt).ifBlank(null);
}

/** A target that Totem counts, or that has no value, is not asked. */
export function resultsField(all: readonly TargetProgress[]): FormField<NewsContent['results']> {
  const targets = all.flatMap(({ target, isCounted }) => (isCounted || target.value === null ? [] : target));
  return ask
    .each(targets, ({ id, wording, value }) => {
      const hint = said((lang) => w.aimed[lang](valueText(exactValue(value, 'number'), lang)));
      const label = said((lang) => w.result[lang](wording));
      return ask.number(label, { width: 'short', hint }).ifBlank(null).named(`result-${id}`);
    })
    .map<NewsContent['results']>(
      (values) => Object.fromEntries(targets.map(({ id }, rank) => [id, values[rank] ?? null])),
      (results) => targets.map(({ id }) => results[id] ?? null),
    );
}

export function resultsOf(targets: readonly TargetProgress[]): NewsContent['results'] {
  return Object.fromEntries(targets.map(({ target, result }) => [target.id, result]));
}

/** What is known of an action in this year: the values that `actionNewsField` shows. */
export function shownNews(progress: ActionProgress, year: number): NewsContent {
  const { reportedState: state, expectedEnd, years, targets } = progress;
  const cents = years.find((one) => one.year === year)?.actualCents ?? null;
  return { ...noNews, state, expectedEnd, year, cents, results: resultsOf(targets) };
}

/** Posted as `state`, `end`, `spent` and `text`, each followed by `suffix`, and `result-<the target's id>`. It needs `newsRefusals`. */
export function actionNewsField(progress: ActionProgress, year: number, suffix = ''): FormField<NewsContent> {
  const { action, years, targets, state: before } = progress;
  const isAction = !action.isRunningCosts;
  const end = said((lang) => w.planned[lang](formatPartialDate(action.end, lang)));
  return ask
    .group({
      state: ask
        .choice(w.state, actionStateNames, { among: reportedStates, prompt: '–', width: 'short' })
        .ifBlank(null)
        .askedIf(isAction)
        .named(`state${suffix}`),
      expectedEnd: ask
        .date(w.expectedEnd, { hint: end })
        .ifBlank(null)
        .askedIf(isAction)
        .named(`end${suffix}`),
      cents: amountField(
        said((lang) => w.spent[lang](year)),
        years,
        year,
      ).named(`spent${suffix}`),
      results: resultsField(targets),
      text: ask.text(w.text, { max: textMax }).ifBlank('').askedIf(isAction).named(`text${suffix}`),
    })
    .check(
      ({ state, text }) =>
        state === 'dropped' &&
        before !== 'dropped' &&
        !text && { field: 'text', code: 'DROPPED_WITHOUT_REASON' },
    )
    .map<NewsContent>(
      (values) => ({ ...noNews, ...values, year }),
      (news) => news,
    );
}

export interface AwardChoice {
  readonly id: string;
  readonly name: string;
}

/** A line that an award pays is not asked its amount. */
export function funderNewsField(
  { line, years, awardId }: FunderProgress,
  year: number,
  awards: readonly AwardChoice[],
  purpose: string | null,
): FormField<NewsContent> {
  const funder = purpose ? `${line.funder} (${purpose})` : line.funder;
  const names = Object.fromEntries(awards.map(({ id, name }) => [id, name]));
  if (awardId) names[awardId] ??= '…';
  const label = said((lang) => `${funder} — ${w.received[lang](year)}`);
  return ask
    .group({
      cents: (awardId ? ask.fixed(null) : amountField(label, years, year)).named(`received-${line.id}`),
      awardId: ask
        .choice(
          said((lang) => `${funder} — ${w.award[lang]}`),
          names,
          { prompt: '–' },
        )
        .ifBlank(null)
        .askedIf(
          (Object.keys(names).length > 0 && (line.funderKind ?? 'public') === 'public') || awardId !== null,
        )
        .named(`award-${line.id}`),
    })
    .map<NewsContent>(
      (values) => ({ ...noNews, ...values, year }),
      (news) => news,
    );
}

/** The news that `typed` adds to `shown`, or null if it adds nothing. */
export function newsSince(shown: NewsContent, typed: NewsContent): NewsContent | null {
  const results = Object.entries(typed.results).filter(([id, one]) => one !== (shown.results[id] ?? null));
  const hasState = typed.state !== shown.state || typed.expectedEnd !== shown.expectedEnd;
  const hasAmount = typed.cents !== shown.cents;
  if (!hasState && !hasAmount && results.length === 0 && !typed.text && typed.awardId === shown.awardId)
    return null;
  const state = typed.state ?? shown.state ?? (typed.expectedEnd && 'underWay');
  return {
    ...typed,
    ...(hasState ? { state: state || null } : { state: null, expectedEnd: null }),
    ...(!hasAmount && { year: null, cents: null }),
    results: Object.fromEntries(results),
  };
}
