// The review as a talk for the council that voted the plan.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Block, Row } from '#kit/blocks/block.ts';
import { cellText, itemText, labelled } from '#kit/blocks/text.ts';
import { valueText } from '#kit/blocks/value.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { splitSlide } from '#kit/pdf/slide-layout.ts';
import type { SlideDeck } from '#kit/pdf/slides.ts';
import { actionStateNames } from '../project/messages.ts';
import { progressSums } from '../project/sums.rules.ts';
import { reviewBlocks, reviewOrigin } from './blocks.component.ts';
import { reviewWords } from './messages.ts';
import type { PlanReview } from './rules.ts';

/** A table of money has its gap in the last column but one. */
function gapSize({ cells, isTotal }: Row): number {
  const gap = cells.at(-2);
  return isTotal || typeof gap === 'string' ? 0 : Math.abs(gap?.amount ?? 0);
}

/** What to say after the title: the news of the actions in difficulty, the last changes, or the largest gap. */
function details(name: string, block: Block, { progress }: PlanReview, lang: Lang): string[] {
  if (name === 'actions')
    return progress.actions
      .filter(({ state }) => state === 'late' || state === 'dropped')
      .map(
        ({ action, state, lastNews }) =>
          `${labelled(action.title, actionStateNames[state][lang], lang)}. ${lastNews?.text ?? ''}`,
      );
  if (block.kind === 'figures')
    return block.items.map((item) => `${itemText(item, lang)} ${item.label} (${item.note}).`);
  if (block.kind !== 'table') return [];
  const said = (row: Row, at: number): string => cellText(row.cells.at(at) ?? null, lang);
  if (name === 'changes')
    return block.rows.slice(-2).map((row) => labelled(said(row, 0), said(row, -1), lang));
  const [row] = block.rows.filter(gapSize).toSorted((a, b) => gapSize(b) - gapSize(a));
  return row ? [reviewWords.largestGap[lang](said(row, 0), said(row, -2))] : [];
}

/** With the speaker's notes of each slide. `head.title` is the candidature's. */
export function reviewTalk(
  review: PlanReview,
  head: Omit<SlideDeck, 'slides'> & { readonly lang: Lang },
): { deck: SlideDeck; notes: string[] } {
  const { lang } = head;
  const { accounts, year } = review;
  const w = inLang(reviewWords, lang);
  const source = `${reviewOrigin.source[lang]}, ${formatPartialDate(accounts.day, lang)}.`;
  const funders = accounts.funders.filter(({ line }) => line.funderKind === 'council');
  const { received } = progressSums({ ...accounts, funders }, year);
  const council = received.amount ? w.council(valueText(received, lang)) : '';
  const pages = [...reviewBlocks(review, lang)].flatMap(([name, block]) => {
    const remark = name === 'funding' ? council : '';
    const notes = [block.title, remark, ...details(name, block, review, lang)].filter(Boolean).join('\n');
    const slides = splitSlide({ kind: 'block', title: block.title, block, remark, source }, head);
    return slides.map((slide) => ({ slide, notes }));
  });
  const lines = [head.title, accounts.current.ambition].filter(Boolean);
  const cover = { kind: 'cover', title: w.title(year), lines, picture: null, source: '' } as const;
  const all = [{ slide: cover, notes: w.opening }, ...pages];
  return { deck: { ...head, slides: all.map(({ slide }) => slide) }, notes: all.map(({ notes }) => notes) };
}
