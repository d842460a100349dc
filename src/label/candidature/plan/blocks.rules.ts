// A plan as blocks, for its page, the dossier, the talk and the site.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Block, Item, Profile } from '#kit/blocks/block.ts';
import { exactValue } from '#kit/blocks/value.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Plan, PlanAction, PlanPost, PlanTarget } from '../../model/plan.rules.ts';
import { planBlockWords } from './block-words.rules.ts';
import { budgetBlock, fundersBlock, summaryBlock } from './money-blocks.rules.ts';
import { totalOf } from './sums.rules.ts';

function countedActions({ actions }: Plan): PlanAction[] {
  return actions.filter((action) => !action.isRunningCosts);
}

/** The actions of one priority share a colour. */
function toneOf({ priorities }: Plan, { priority }: PlanAction): number {
  return priority === null ? 0 : priorities.indexOf(priority) + 1;
}

/** « 4 → 12 créations par an ». */
export function targetText({ startValue, value, wording }: PlanTarget, lang: Lang): string {
  if (value === null) return wording;
  const start = startValue === null ? '' : `${formatNumber(startValue, lang)} → `;
  return `${start}${formatNumber(value, lang)} ${wording}`;
}

export function datedTargetText(target: PlanTarget, lang: Lang): string {
  const due = target.due && planBlockWords.byDate[lang](formatPartialDate(target.due, lang));
  return targetText(target, lang) + (due ? ` (${due})` : '');
}

/** The plan's main targets or, without any, those of its actions. */
export function mainTargets({ targets }: Plan): PlanTarget[] {
  const measured = targets.filter((target) => target.value !== null);
  const main = measured.filter((target) => target.actionId === null);
  return main.length > 0 ? main : measured;
}

function targetsBlock(plan: Plan, lang: Lang): Block | null {
  const w = inLang(planBlockWords, lang);
  const items = mainTargets(plan).map(
    ({ wording, value, startValue, due }): Item => ({
      label: wording,
      value: exactValue(value, 'number'),
      ...(startValue !== null && { from: exactValue(startValue, 'number') }),
      ...(due !== null && { note: w.byDate(formatPartialDate(due, lang)) }),
    }),
  );
  return items.length > 0 ? { kind: 'figures', title: w.targets, items } : null;
}

/** « 5 actions, dont 4 commencent en 2027 ». */
function actionsTitle(actions: readonly PlanAction[], lang: Lang): string {
  const w = inLang(planBlockWords, lang);
  const years = actions.flatMap(({ start }) => start?.slice(0, 4) ?? []).sort();
  const first = years.filter((year) => year === years[0]);
  const count = w.actions(actions.length);
  return first[0] && first.length < actions.length
    ? `${count}, ${w.starting(first.length, first[0])}`
    : count;
}

/** An action without any date runs over the years of its costs. */
export function shownDates({ start, end, cost }: PlanAction): Pick<PlanAction, 'start' | 'end'> {
  const years = Object.keys(cost.byYear).filter((year) => cost.byYear[year]);
  return start || end ? { start, end } : { start: years[0] ?? null, end: years.at(-1) ?? null };
}

function timelineBlock(plan: Plan, lang: Lang): Block | null {
  const items = countedActions(plan).map((action) => ({
    label: action.title,
    ...shownDates(action),
    value: totalOf([action.cost]),
    tone: toneOf(plan, action),
  }));
  return items.length > 0 ? { kind: 'timeline', title: planBlockWords.timeline[lang], items } : null;
}

function datesText({ start, end }: PlanAction, lang: Lang): string {
  const w = inLang(planBlockWords, lang);
  if (start && end)
    return [...new Set([start, end])].map((date) => formatPartialDate(date, lang)).join(' – ');
  if (start) return w.from(formatPartialDate(start, lang));
  return end ? w.until(formatPartialDate(end, lang)) : '';
}

function actionProfile(plan: Plan, action: PlanAction, lang: Lang): Profile {
  const w = inLang(planBlockWords, lang);
  const { finding } = action;
  const targets = plan.targets.filter((target) => target.actionId === action.id);
  const facts = [
    { label: w.cost, value: totalOf([action.cost]) },
    { label: w.lead, value: action.lead ?? '' },
    { label: w.dates, value: datesText(action, lang) },
    { label: w.target, value: targets.map((one) => datedTargetText(one, lang)).join(', ') },
  ];
  const basis = finding && (finding.isAnswered ? w.answers : w.buildsOn)(finding.title);
  return {
    name: action.title,
    tone: toneOf(plan, action),
    detail: [action.priority, basis].filter(Boolean).join(' · '),
    text: action.description,
    facts: facts.filter((fact) => fact.value !== ''),
  };
}

function actionsBlock(plan: Plan, lang: Lang): Block | null {
  const actions = countedActions(plan);
  if (actions.length === 0) return null;
  const items = actions.map((action) => actionProfile(plan, action, lang));
  return { kind: 'profiles', title: actionsTitle(actions, lang), items };
}

function postProfile(post: PlanPost, lang: Lang): Profile {
  const w = inLang(planBlockWords, lang);
  const recruitment = [w.toRecruit, post.since && formatPartialDate(post.since, lang)];
  const [initial = ''] = post.name ?? post.title;
  return {
    name: post.title,
    initials: post.isFilled ? initial.toUpperCase() : '?',
    ...(post.portrait && { image: { sha256: post.portrait.sha256, format: 'jpeg' } }),
    detail: post.isFilled ? (post.name ?? w.filled) : recruitment.filter(Boolean).join(', '),
    text: post.line,
  };
}

function teamBlock({ posts }: Plan, lang: Lang): Block | null {
  const items = posts.map((post) => postProfile(post, lang));
  return items.length > 0 ? { kind: 'profiles', title: planBlockWords.team[lang], items } : null;
}

function boardBlock({ board }: Plan, lang: Lang): Block | null {
  const seats = board.reduce((total, college) => total + college.seats, 0);
  const items = board.map((one) => ({ label: one.college, value: exactValue(one.seats, 'number') }));
  return seats > 0
    ? { kind: 'chart', shape: 'parts', title: planBlockWords.board[lang](seats), items }
    : null;
}

function placeBlock({ place }: Plan, lang: Lang): Block | null {
  if (!place) return null;
  const w = inLang(planBlockWords, lang);
  const { name, squareMetres, opening, provider, picture } = place;
  const items: Item[] = [];
  if (squareMetres !== null)
    items.push({
      label: w.area,
      value: { precision: 'exact', amount: squareMetres, unit: 'number', suffix: 'm²' },
    });
  const sentences = [
    opening && w.opening(formatPartialDate(opening, lang)),
    provider && w.provider(provider),
  ];
  const texts = { title: name, caption: sentences.filter(Boolean).join(' '), items };
  if (!picture) return { kind: 'figures', ...texts };
  const { alt, ...image } = picture;
  return { kind: 'picture', image, alt, ...texts };
}

const builders = {
  summary: summaryBlock,
  targets: targetsBlock,
  timeline: timelineBlock,
  actions: actionsBlock,
  funders: fundersBlock,
  budget: budgetBlock,
  shortBudget: (plan: Plan, lang: Lang): Block | null => budgetBlock(plan, lang, true),
  team: teamBlock,
  board: boardBlock,
  place: placeBlock,
} as const;

export type PlanBlockName = keyof typeof builders;

/** Those that a dossier shows, in its order. */
export const dossierBlockNames = [
  'targets',
  'timeline',
  'funders',
  'actions',
  'budget',
  'team',
  'board',
  'place',
] as const;

/** Null where the plan has nothing to show. A table prints its amounts in full. */
export function planBlock(name: PlanBlockName, plan: Plan, lang: Lang): Block | null {
  return builders[name](plan, lang);
}
