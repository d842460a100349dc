// A year's review as blocks, for its page, the annual report and the talk.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Cell, Item, Row } from '#kit/blocks/block.ts';
import { labelled } from '#kit/blocks/text.ts';
import { exactValue, valueText } from '#kit/blocks/value.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { planBlockWords } from '../../candidature/plan/block-words.rules.ts';
import type { ActionProgress, TargetProgress } from '../../model/progress.rules.ts';
import { actionStateNames } from '../project/messages.ts';
import { progressSums } from '../project/sums.rules.ts';
import { reviewWords } from './messages.ts';
import { fundingBlock, spendingBlock, withMark, yearsBlock } from './money.component.ts';
import type { PlanReview, ReviewBlock } from './rules.ts';

/** Of every block. */
export const reviewOrigin = {
  perimeter: { fr: 'Le plan d’action du label.', en: 'The label’s action plan.' },
  source: { fr: 'Plan déposé et suivi tenu par l’équipe', en: 'The filed plan and the team’s follow-up' },
} as const;

/** The filed value, if the target has changed since. */
function filedText({ target, filed }: TargetProgress, lang: Lang): string | null {
  const value = filed?.value ?? null;
  return value === null || value === target.value
    ? null
    : reviewWords.asFiled[lang](formatNumber(value, lang));
}

function summaryBlock({ progress, accounts, year }: PlanReview, lang: Lang): ReviewBlock {
  const w = inLang(reviewWords, lang);
  const { spent, planned, received, due } = progressSums(accounts, year);
  const reached = progress.targets.flatMap((one): Item[] => {
    const { wording, value, startValue } = one.target;
    if (value === null) return [];
    const from = startValue === null || one.result === null ? {} : { from: exactValue(startValue, 'number') };
    const note = withMark(w.aim(formatNumber(value, lang)), filedText(one, lang));
    return [{ label: wording, value: exactValue(one.result, 'number'), ...from, note }];
  });
  const items = [
    { label: w.spent, value: spent, note: w.planned(valueText(planned, lang)) },
    { label: w.received, value: received, note: w.planned(valueText(due, lang)) },
  ];
  const { onCourse, actions } = progressSums(progress, year);
  const title = actions.amount ? w.onCourse(onCourse.amount ?? 0, actions.amount) : w.title(year);
  const caption = w.onDay(formatPartialDate(progress.day, lang));
  return { kind: 'figures', title, caption, items: [...items, ...reached], note: w.summaryNote };
}

function targetCells(one: TargetProgress, lang: Lang): Cell[] {
  const { value, wording } = one.target;
  if (value === null) return [wording, null];
  const target = withMark(`${formatNumber(value, lang)} ${wording}`, filedText(one, lang));
  return [target, exactValue(one.result, 'number')];
}

function actionsBlock(review: PlanReview, lang: Lang): ReviewBlock | null {
  const w = inLang(reviewWords, lang);
  const actions = review.progress.actions.filter(({ action }) => !action.isRunningCosts);
  const rowsOf = ({ action, filed, state, expectedEnd, targets }: ActionProgress): Row[] => {
    const end =
      state === 'late' && expectedEnd && planBlockWords.until[lang](formatPartialDate(expectedEnd, lang));
    const head = [
      withMark(action.title, review.progress.filed && !filed && w.added),
      withMark(actionStateNames[state][lang], end),
    ];
    const results = targets.length > 0 ? targets.map((one) => targetCells(one, lang)) : [[null, null]];
    return results.map((cells) => ({ cells: [...head, ...cells] }));
  };
  if (actions.length === 0) return null;
  const counts = [...Map.groupBy(actions, ({ state }) => state)].map(
    ([state, some]) => `${actionStateNames[state][lang].toLowerCase()}\u00a0(${some.length})`,
  );
  const title = labelled('Actions', counts.join(', '), lang);
  return { kind: 'table', title, head: w.actionHead, rows: actions.flatMap(rowsOf), note: w.resultsNote };
}

function changesBlock({ progress: { changes } }: PlanReview, lang: Lang): ReviewBlock | null {
  const w = inLang(reviewWords, lang);
  const rows = changes.map(({ day, subject, reason }) => ({
    cells: [(subject ?? w.wholePlan) || w.unnamed, formatPartialDate(day, lang), reason || w.withheldReason],
  }));
  if (rows.length === 0) return null;
  return { kind: 'table', title: w.changes(rows.length), head: w.changeHead, rows, note: w.changesNote };
}

const builders = {
  summary: summaryBlock,
  actions: actionsBlock,
  spending: spendingBlock,
  funding: fundingBlock,
  years: yearsBlock,
  changes: changesBlock,
} as const;

/** By name, in reading order. One with nothing to show is left out. */
export function reviewBlocks(review: PlanReview, lang: Lang): Map<string, ReviewBlock> {
  return new Map(
    Object.entries(builders).flatMap(([name, build]) => {
      const block = build(review, lang);
      return block ? [[name, block] as const] : [];
    }),
  );
}
