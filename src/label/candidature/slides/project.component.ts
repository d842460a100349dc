// The slides that come from the plan.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Block, Item } from '#kit/blocks/block.ts';
import { blockLines, labelled } from '#kit/blocks/text.ts';
import { exactValue, type Value, valueText } from '#kit/blocks/value.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type FundingLine, isSecured, type Plan } from '../../model/plan.rules.ts';
import { planBlockWords } from '../plan/block-words.rules.ts';
import { mainTargets, planBlock, targetText } from '../plan/blocks.rules.ts';
import { planSums, totalOf } from '../plan/sums.rules.ts';
import { deckWords } from './deck.messages.ts';
import { blockSlide, type Proposal, sentences, type TalkSlide } from './talk.rules.ts';

const targetsMax = 4;
const spokenMax = 4;
/** The characters that a title gives to its targets, beyond the first. */
const aimsLengthMax = 80;
const namesLengthMax = 45;

/** « de 82 à 120 start-up ; 5 actions, de 2027 à 2029 ». */
export function spokenItems(items: readonly Item[], lang: Lang): string {
  const texts = items.slice(0, spokenMax).map(({ from, value, label, note }) => {
    const text = valueText(value, lang);
    const amount = from ? deckWords.fromTo[lang](valueText(from, lang), text) : text;
    return `${amount} ${label}${note ? ` (${note})` : ''}`;
  });
  return texts.join(lang === 'fr' ? '\u00a0; ' : '; ');
}

/** Its first rows. */
export function spokenBlock(block: Block, lang: Lang): string {
  return blockLines(block, lang)
    .slice(0, spokenMax)
    .join(lang === 'fr' ? '\u00a0; ' : '; ')
    .replaceAll(' · ', ', ');
}

function proposal(key: string, minutes: number, slide: TalkSlide, notes: string): Proposal {
  return { key: `plan-${key}`, slide, minutes, notes, isOnProject: true };
}

/** « D’ici fin 2029, nous visons 120 start-up et 10 champions ». A target without a date is due with the plan. */
function aimsTitle(plan: Plan, lang: Lang): string {
  const targets = mainTargets(plan).slice(0, targetsMax);
  const all = targets.map((one) => `${valueText(exactValue(one.value, 'number'), lang)}\u00a0${one.wording}`);
  const aims = all.filter((_, at) => at === 0 || all.slice(0, at + 1).join(', ').length <= aimsLengthMax);
  const years = targets.slice(0, aims.length).map(({ due }) => Number(due?.slice(0, 4) ?? plan.years.at(-1)));
  return deckWords.weAim[lang](new Intl.ListFormat(lang).format(aims), Math.max(...years) || null);
}

function ambitionProposal(plan: Plan, lang: Lang): Proposal[] {
  const w = inLang(deckWords, lang);
  const ambition = plan.ambition.replace(/\.$/, '');
  const said = ambition && w.ambitionNotes(ambition);
  const targets = planBlock('targets', plan, lang);
  if (targets?.kind !== 'figures') {
    const slide = { kind: 'points', title: ambition, items: plan.priorities, source: '' } as const;
    return ambition ? [proposal('ambition', 2, slide, sentences(said))] : [];
  }
  if (!ambition && plan.actions.length === 0) return [];
  const items = targets.items.slice(0, targetsMax);
  const slide = { ...blockSlide({ ...targets, items }, aimsTitle(plan, lang)), remark: plan.ambition };
  const notes = sentences(said, w.targetsNotes(spokenItems(items, lang)));
  return [proposal('ambition', 2, slide, notes)];
}

/** Without any date, a timeline would be empty, so the actions are listed. */
function actionsProposal(plan: Plan, lang: Lang): Proposal[] {
  const w = inLang(deckWords, lang);
  const timeline = planBlock('timeline', plan, lang);
  const sheets = planBlock('actions', plan, lang);
  if (timeline?.kind !== 'timeline' || !sheets) return [];
  const { items } = timeline;
  const rows = items.map(({ label, value = null }) => ({ cells: [label, value] }));
  const hasDates = items.some(({ start, end }) => start && end);
  const block: Block = hasDates ? timeline : { kind: 'table', title: '', head: [], rows };
  const [largest] = items.toSorted((one, other) => (other.value?.amount ?? 0) - (one.value?.amount ?? 0));
  const title = w.planHas(sheets.title);
  const notes = sentences(
    title,
    plan.priorities.length > 0 && w.priorities(plan.priorities.join(', ')),
    largest?.value?.amount ? w.largest(largest.label, valueText(largest.value, lang)) : null,
  );
  return [proposal('actions', 3, blockSlide(block, title), notes)];
}

function actionProposals(plan: Plan, lang: Lang): Proposal[] {
  return plan.actions.flatMap((action) => {
    const sheet = planBlock('actions', { ...plan, actions: [action] }, lang);
    if (sheet?.kind !== 'profiles') return [];
    const items = sheet.items.map((item) => ({ ...item, name: '' }));
    const one = proposal(
      action.id,
      1,
      blockSlide({ ...sheet, items }, action.title),
      sentences(spokenBlock(sheet, lang)),
    );
    return { ...one, isOptional: true };
  });
}

function teamProposal(plan: Plan, lang: Lang): Proposal[] {
  const team = planBlock('team', plan, lang);
  if (team?.kind !== 'profiles') return [];
  const items = team.items.map((one, at) => ({ ...one, isPerson: Boolean(plan.posts[at]?.name) }));
  const board = planBlock('board', plan, lang);
  const title = deckWords.team[lang](plan.posts.length, plan.posts.filter((post) => !post.isFilled).length);
  const second = board && { second: { ...board, caption: board.title } };
  const seats = board && labelled(board.title, spokenBlock(board, lang), lang);
  const slide = { ...blockSlide({ ...team, items }, title), ...second };
  return [proposal('team', 1, slide, sentences(title, spokenBlock(team, lang), seats))];
}

function placeProposal(plan: Plan, lang: Lang): Proposal[] {
  const w = inLang(deckWords, lang);
  if (!plan.place) return [];
  const { name, opening } = plan.place;
  const block = planBlock('place', { ...plan, place: { ...plan.place, opening: null } }, lang);
  if (block?.kind !== 'figures' && block?.kind !== 'picture') return [];
  const isDay = opening?.split('-').length === 3;
  const named = name + block.items.map(({ value }) => ` (${valueText(value, lang)})`).join('');
  const title = opening ? w.opens(named, formatPartialDate(opening, lang), isDay) : w.place(named);
  const slide = { ...blockSlide({ ...block, caption: '' }, title), remark: block.caption ?? '' };
  return [proposal('place', 2, slide, sentences(title, block.caption))];
}

function cashOf(lines: readonly FundingLine[]): Value {
  return totalOf(lines.flatMap((line) => (line.kind === 'cash' ? line.amount : [])));
}

function gapText(plan: Plan, lang: Lang): string | null {
  const { gap } = planSums(plan);
  return (gap.amount ?? 0) > 0 ? deckWords.gap[lang](valueText(gap, lang)) : null;
}

/** « (Région, Banque…) »: the largest of those who have promised, as many as a title has room for. */
function securedNames(lines: readonly FundingLine[]): string {
  const all = [...Map.groupBy(lines, (line) => line.funder)];
  const names = all
    .filter(([name, own]) => name !== '' && own.some(isSecured))
    .toSorted(([, one], [, other]) => (cashOf(other).amount ?? 0) - (cashOf(one).amount ?? 0))
    .map(([name]) => name);
  const shown = names.filter((_, at) => names.slice(0, at + 1).join(', ').length <= namesLengthMax);
  return shown.length > 0 ? ` (${shown.join(', ')}${shown.length < all.length ? '…' : ''})` : '';
}

/** A council learns what the others bring, and a jury what is secured. */
function fundersTitle(plan: Plan, lang: Lang, isForCouncil: boolean): string | undefined {
  const w = inLang(deckWords, lang);
  const { othersPerEuro, areOthersSecured, securedShare } = planSums(plan);
  const cash = plan.funding.filter((line) => line.kind === 'cash');
  const lines = cash.filter((line) => !isForCouncil || line.funderKind !== 'council');
  const funders = w.funders(lines.length < cash.length) + securedNames(lines);
  const cents = Math.round(100 * (othersPerEuro ?? 0));
  if (isForCouncil && cents > 0)
    return w.perEuro(funders, valueText(exactValue(cents, 'cents'), lang, 'full'), areOthersSecured);
  if (!isForCouncil && securedShare)
    return planBlockWords.securedShare[lang](valueText(exactValue(securedShare, 'share'), lang));
  const total = cashOf(lines);
  if (!total.amount) return undefined;
  return w.fundersBring(funders, valueText(total, lang), lines.every(isSecured));
}

/** Commitments without an action are not yet a financing plan. */
function fundersProposal(plan: Plan, lang: Lang, isForCouncil: boolean): Proposal[] {
  const block = planBlock('funders', plan, lang);
  if (block?.kind !== 'chart' || plan.actions.length === 0) return [];
  const council = isForCouncil && plan.funding.find((line) => line.funderKind === 'council')?.funder;
  const items = block.items.map((item) => ({ ...item, isHighlighted: item.label === council }));
  const slide = blockSlide({ ...block, items }, fundersTitle(plan, lang, isForCouncil));
  const { secured } = planSums(plan);
  const sure = secured.amount ? deckWords.secured[lang](valueText(secured, lang)) : null;
  const notes = sentences(slide.title, sure, gapText(plan, lang));
  return [{ ...proposal('funders', 2, slide, notes), method: block.note }];
}

export function projectProposals(plan: Plan, lang: Lang, isForCouncil: boolean): Proposal[] {
  return [
    ...ambitionProposal(plan, lang),
    ...actionsProposal(plan, lang),
    ...actionProposals(plan, lang),
    ...teamProposal(plan, lang),
    ...placeProposal(plan, lang),
    ...fundersProposal(plan, lang, isForCouncil),
  ];
}

function publicMoneyProposal(plan: Plan, lang: Lang): Proposal[] {
  const w = inLang(deckWords, lang);
  const names = inLang(planBlockWords, lang);
  const { actions, targets, funding } = plan;
  const cash = funding.filter((line) => line.kind === 'cash');
  const lines = cash.filter(({ funderKind }) => funderKind === 'council' || funderKind === 'public');
  const count = actions.filter((action) => !action.isRunningCosts).length;
  if (lines.length === 0 || count === 0) return [];
  // A funder whose kind is not given may be public or private.
  const unknown = cash.some((line) => line.funderKind === null) ? [{ totalCents: null, byYear: {} }] : [];
  const textOf = (some: readonly FundingLine[]): string | null => {
    const total = totalOf([...some.map((line) => line.amount), ...unknown]);
    return total.amount ? valueText(total, lang) : null;
  };
  const hasTargets = targets.some((one) => one.actionId !== null);
  const rows = actions.map(({ id, title, cost }) => {
    const results = targets.filter((one) => one.actionId === id).map((one) => targetText(one, lang));
    return { cells: [title, ...(hasTargets ? [results.join(', ') || null] : []), totalOf([cost])] };
  });
  const privateLines = cash.filter((line) => line.funderKind === 'private');
  const added = textOf(privateLines);
  const remark = added ? w.privateMoney(added, privateLines.every(isSecured)) : '';
  const title = w.publicMoney(textOf(lines), names.actions(count), lines.every(isSecured));
  const head = [names.line, ...(hasTargets ? [names.target] : []), names.cost];
  const slide = { ...blockSlide({ kind: 'table', title, head, rows, caption: w.allFunders }), remark };
  const results = targets.filter((one) => one.actionId !== null).slice(0, spokenMax);
  const promised = results.map((one) => targetText(one, lang)).join(', ');
  return [proposal('public-money', 0, slide, sentences(title, promised && w.targetsNotes(promised), remark))];
}

/** The slides that are kept for questions. */
export function questionProposals(plan: Plan, lang: Lang): Proposal[] {
  const budget = plan.actions.length > 0 && planBlock('budget', plan, lang);
  if (!budget) return [];
  const { costs, funding } = planSums(plan);
  const sums = deckWords.budgetNotes[lang](valueText(costs, lang), valueText(funding, lang));
  const title = deckWords.budget[lang](costs.amount ? valueText(costs, lang) : null);
  const whole = proposal('budget', 0, blockSlide(budget, title), sentences(sums, gapText(plan, lang)));
  return [...publicMoneyProposal(plan, lang), { ...whole, method: budget.note }];
}
