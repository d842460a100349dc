// A year's review of a labelled plan, for readers outside the team.
import { foldedText } from '#kit/base/text.ts';
import type { Block, Cell } from '#kit/blocks/block.ts';
import { exactValue, type Value } from '#kit/blocks/value.ts';
import type { News, PlanChange, PlanProgress } from '../../model/progress.rules.ts';

export interface PlanReview {
  readonly candidatureId: string;
  readonly year: number;
  /** The states, results and changes, on `reviewDay`. */
  readonly progress: PlanProgress;
  /** The amounts, as they are known today. */
  readonly accounts: PlanProgress;
}

/** A block of the review, which says what its values count. */
export type ReviewBlock = Block & { readonly note: string };

/** A funder's report is due six months after the year. After that, the review keeps the day of its last news, or the year's end. */
export function reviewDay(year: number, today: string, news: readonly News[]): string {
  const due = `${year + 1}-06-30`;
  const days = news.flatMap(({ day, status }) => (status === 'accepted' && day <= due ? day : []));
  return today <= due ? today : ([...days, `${year}-12-31`].toSorted().at(-1) ?? due);
}

export function coversYear({ year, accounts: { years } }: PlanReview): boolean {
  return years.length === 0 || years.includes(year);
}

/** In euros, then as a share of the forecast. Neither is given unless both amounts are exact. */
export function gapCells(forecast: Value, outcome: Value): [Cell, Cell] {
  if (forecast.precision !== 'exact' || outcome.precision !== 'exact') return [null, null];
  const gap = outcome.amount - forecast.amount;
  const share: Value = { precision: 'exact', amount: gap / forecast.amount, unit: 'share', decimals: 1 };
  return [exactValue(gap, 'cents'), forecast.amount === 0 ? null : share];
}

/** Its acronyms, and its longer words that have a capital. */
function properNouns(text: string): Set<string> {
  return new Set(text.match(/\p{Lu}{3,}(?!\p{L})|\p{Lu}\p{L}{3,}/gu)?.map(foldedText));
}

/** « Durand » is enough for « Groupe Durand SA ». */
function mentions(text: string, names: readonly string[]): boolean {
  const [words, nouns] = [` ${foldedText(text)} `, properNouns(text)];
  return names.some(
    (name) => words.includes(` ${foldedText(name)} `) || !nouns.isDisjointFrom(properNouns(name)),
  );
}

/** A funder who may not be named has a blank name, and a text that names one is blank. The sums stay the same. */
export function publicProgress(progress: PlanProgress): PlanProgress {
  const named = progress.funders.flatMap(({ line }) => (line.isNamedInPublic ? line.funder : []));
  const hidden = progress.funders
    .flatMap(({ line, filed }) => (line.isNamedInPublic ? [] : [line.funder, filed?.funder ?? '']))
    .filter((name) => name !== '' && !named.includes(name));
  const shownChange = ({ day, subject, reason }: PlanChange): PlanChange => {
    const isHidden = subject !== null && hidden.includes(subject);
    // The reason for a change to its own line may use a part of its name.
    const parts = isHidden ? foldedText(subject).split(' ') : [];
    const names = [...hidden, ...parts.filter((word) => word.length > 3)];
    return { day, subject: isHidden ? '' : subject, reason: mentions(reason, names) ? '' : reason };
  };
  return {
    ...progress,
    actions: progress.actions.map((one) =>
      one.lastNews && mentions(one.lastNews.text, hidden) ? { ...one, lastNews: null } : one,
    ),
    funders: progress.funders.map((one) =>
      one.line.isNamedInPublic ? one : { ...one, line: { ...one.line, funder: '', wording: '' } },
    ),
    changes: progress.changes.map(shownChange),
  };
}
