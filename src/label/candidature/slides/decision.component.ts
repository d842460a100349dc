// The two slides that ask for the decision: one opens the talk, and the other ends it.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Item, Row } from '#kit/blocks/block.ts';
import { exactValue, valueText } from '#kit/blocks/value.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { isSameOrganisation } from '#register/public.ts';
import type { Plan } from '../../model/plan.rules.ts';
import { councilAmounts, councilYearsText } from '../council-note/financing.rules.ts';
import { isUnanswered } from '../council-note/owners.rules.ts';
import type { NoteContent, Pledge } from '../council-note/rules.ts';
import { planBlockWords } from '../plan/block-words.rules.ts';
import { planBlock } from '../plan/blocks.rules.ts';
import { planSums, totalOf } from '../plan/sums.rules.ts';
import { deckWords } from './deck.messages.ts';
import { openingKey, requestKey } from './plan.rules.ts';
import { spokenItems } from './project.component.ts';
import { blockSlide, type Proposal, sentences, type TalkSlide } from './talk.rules.ts';

export interface Request {
  readonly lang: Lang;
  /** For a council, its `councilPlan`. */
  readonly plan: Plan;
  /** Null for a jury. */
  readonly note: NoteContent | null;
  /** Of the council's territory. */
  readonly inhabitants: number | null;
  /** Where the call has several labels. */
  readonly label: string | undefined;
  readonly isExternal: boolean;
  /** The call, the applicant and the closing day. */
  readonly terms: readonly string[];
}

function askedText({ lang, plan, note, label, isExternal }: Request): string {
  const w = inLang(deckWords, lang);
  if (!note) return w.weAsk(isExternal && !label ? w.toSelect : w.label(label));
  const things: string[] = [];
  const cash = councilAmounts(plan, 'cash');
  if (cash.length > 0)
    things.push(totalOf(cash).amount === null ? w.funding : valueText(totalOf(cash), lang));
  const provider = plan.place?.provider;
  if (councilAmounts(plan, 'in_kind').length > 0)
    things.push(provider && isSameOrganisation(provider, note.council) ? w.building : w.inKind);
  return w.weAsk(w.things(things.length > 0 ? things : [w.support]));
}

function councilItems({ lang, plan, inhabitants }: Request): Item[] {
  const w = inLang(deckWords, lang);
  const { council, councilShare } = planSums(plan);
  const inKind = totalOf(councilAmounts(plan, 'in_kind'));
  const items: Item[] = [];
  if (council.amount) {
    const note = councilShare === null ? '' : w.share(valueText(exactValue(councilShare, 'share'), lang));
    items.push({ label: w.fromCouncil, value: council, note, isHighlighted: true });
  }
  if (council.precision === 'exact' && inhabitants && plan.years.length > 0) {
    const cents = Math.round(council.amount / inhabitants / plan.years.length);
    const note = w.inhabitants(formatNumber(inhabitants, lang));
    if (cents > 0) items.push({ label: w.perInhabitant, value: exactValue(cents, 'cents'), note });
  }
  return inKind.amount ? [...items, { label: w.inKindApart, value: inKind }] : items;
}

/** Without a figure, it lists the pledges. There is none without either. */
export function openingProposal(request: Request): Proposal[] {
  const { lang, plan } = request;
  const w = inLang(deckWords, lang);
  const { costs, gap } = planSums(plan);
  const count = plan.actions.filter((action) => !action.isRunningCosts).length;
  const note = plan.years.length > 0 ? w.years(Math.min(...plan.years), Math.max(...plan.years)) : '';
  const summary = planBlock('summary', plan, lang);
  const own = request.note ? councilItems(request) : [];
  const items = [
    ...(count > 0 ? [{ label: w.actions(count), value: exactValue(count, 'number'), note }] : []),
    ...(own.length === 0 && summary?.kind === 'figures'
      ? summary.items.filter((one) => one.value.amount !== 0)
      : own),
  ];
  const pledges = request.note?.pledges.map(({ wording }) => wording[lang] ?? wording.fr) ?? [];
  if (items.length === 0 && pledges.length === 0) return [];
  const title = askedText(request) + (costs.amount ? w.forProject(valueText(costs, lang)) : '');
  const lacksAmount = gap.precision !== 'exact' && count > 0;
  const caveat = lacksAmount ? planBlockWords.unknownAmounts[lang] : '';
  const content: TalkSlide =
    items.length > 0
      ? blockSlide({ kind: 'figures', title, items, caveat })
      : { kind: 'points', title, items: pledges, source: '' };
  const slide = { ...content, role: 'request' } as const;
  const notes = sentences(title, items.length > 0 && w.inFigures(spokenItems(items, lang)), w.hereIsWhy);
  return [{ key: openingKey, slide, minutes: 1, notes, isOnProject: true }];
}

function pledgeRow({ wording, kind, amountCents, due }: Pledge, lang: Lang): Row {
  const w = inLang(deckWords, lang);
  const cents = amountCents === null ? null : Number(amountCents);
  const amount = cents === null ? null : valueText(exactValue(cents, 'cents'), lang, 'full');
  const cashText = kind === 'cash' ? (amount ?? w.toSet) : '';
  const text = kind === 'in_kind' ? w.amountInKind(amount) : cashText;
  const day = due ? ` (${planBlockWords.byDate[lang](formatPartialDate(due, lang))})` : '';
  const what = (wording[lang] ?? wording.fr).replace(/[.;]$/, '') + day;
  return { cells: [what, { precision: 'stored', amount: cents, unit: 'cents', text }] };
}

function requestSlide(request: Request): TalkSlide {
  const { lang, plan, note, label, terms } = request;
  const w = inLang(deckWords, lang);
  const plain = { kind: 'points', items: terms, source: '' } as const;
  if (!note) return { ...plain, title: askedText(request), remark: plan.ambition };
  const title = w.vote + (label ? w.forLabel(label) : '');
  // A commitment under another name may be this council's.
  if (note.pledges.length === 0)
    return { ...plain, title, remark: note.otherOwners?.some(isUnanswered) ? '' : w.noMoney };
  const rows = note.pledges.map((pledge) => pledgeRow(pledge, lang));
  const { council } = planSums(plan);
  return {
    ...blockSlide({ kind: 'table', title: title + w.andCommit, head: [], rows }),
    remark: council.amount ? w.cash(valueText(council, lang, 'full'), councilYearsText(plan, lang)) : '',
  };
}

export function requestProposal(request: Request): Proposal {
  const slide = { ...requestSlide(request), role: 'request' } as const;
  const notes = sentences(askedText(request), slide.remark, deckWords.thanks[request.lang]);
  return { key: requestKey, slide, minutes: 2, notes, isOnProject: true };
}
