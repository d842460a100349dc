// A plan as lines of text, to compare two versions and to preview an import.
import type { Lang } from '#kit/base/i18n.ts';
import { valueText } from '#kit/blocks/value.ts';
import { formatPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import type { Plan, PlanAmount } from '../../model/plan.rules.ts';
import { planBlockWords } from './block-words.rules.ts';
import { targetText } from './blocks.rules.ts';
import { fundingStateNames } from './state-names.rules.ts';
import { totalOf } from './sums.rules.ts';

export interface PlanLine {
  readonly name: string;
  readonly text: string;
}

function joined(...parts: readonly (string | null | false | undefined)[]): string {
  return parts.filter(Boolean).join(', ');
}

function amountText(amount: PlanAmount, lang: Lang): string {
  const text = (totalCents: number | null): string =>
    valueText(totalOf([{ totalCents, byYear: {} }]), lang, 'full');
  const years = Object.entries(amount.byYear).map(([year, cents]) => `${text(cents)} (${year})`);
  return joined(text(amount.totalCents), ...years);
}

export function planLines(plan: Plan, lang: Lang): PlanLine[] {
  const w = planBlockWords;
  const date = (day: PartialDate | null): string | null => day && formatPartialDate(day, lang);
  const actionOf = (id: string | null): string | undefined =>
    plan.actions.find((one) => one.id === id)?.title;
  const { place } = plan;
  const lines = [
    { name: w.ambition[lang], text: joined(plan.ambition, ...plan.priorities) },
    ...plan.actions.map(({ title, description, priority, lead, start, end, cost, finding }) => ({
      name: title,
      text: joined(
        amountText(cost, lang),
        lead,
        date(start),
        date(end),
        priority,
        finding?.title,
        description,
      ),
    })),
    ...plan.targets.map((target) => ({
      name: joined(w.target[lang], actionOf(target.actionId)),
      text: joined(targetText(target, lang), date(target.due)),
    })),
    ...plan.funding.map(({ funder, wording, amount, state, actionId }) => ({
      name: funder,
      text: joined(wording, amountText(amount, lang), fundingStateNames[state][lang], actionOf(actionId)),
    })),
    ...plan.posts.map(({ title, line, isFilled, since }) => ({
      name: title,
      text: joined((isFilled ? w.filled : w.toRecruit)[lang], date(since), line),
    })),
  ];
  if (place) {
    const area = place.squareMetres !== null && `${place.squareMetres}\u00a0m²`;
    lines.push({
      name: w.place[lang],
      text: joined(place.name, area, date(place.opening), place.provider, place.picture?.alt),
    });
  }
  return lines.filter((line) => line.text !== '');
}

/** The lines of `plan` that `other` does not have. */
export function linesBeyond(plan: Plan | null, other: Plan | null, lang: Lang): PlanLine[] {
  const known = new Set((other ? planLines(other, lang) : []).map((line) => JSON.stringify(line)));
  return (plan ? planLines(plan, lang) : []).filter((line) => !known.has(JSON.stringify(line)));
}
