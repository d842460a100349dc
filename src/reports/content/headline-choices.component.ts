import { measures, measuresOf } from '#funding/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { both } from '../core/rules.ts';
import { measureNames, measureWords as w } from './messages.ts';

type Choice = readonly [key: string, label: Said];

const named = (key: keyof typeof measureNames): Choice => [key, both((lang) => measureNames[key][lang][0])];

const total = (key: string, label: Said): Choice[] => [
  [key, label],
  [`${key}-all`, both((lang) => w.inAll[lang](label[lang]))],
];

/** The figures that a team may open its report with, by their measure's key. No internal figure is among them. */
export const headlineChoices: ReadonlyMap<string, Said> = new Map([
  named('companies'),
  named('created'),
  ...total('headcount', w.jobs),
  ...total('turnover', w.turnover),
  ...total('round', w.raised),
  named('cohort'),
  named('entered'),
  named('members'),
  named('joined'),
  named('events'),
  named('registered'),
  named('attended'),
  named('introductions'),
  named('missions'),
  named('delegates'),
  ...measuresOf.event_abroad.map((name): Choice => [`mission-${name}`, measures[name].name]),
  named('respondents'),
  named('kept'),
  named('subscribers'),
]);

export function isAmountKey(key: string): boolean {
  const amounts = measuresOf.event_abroad.filter((name) => !measures[name].unit);
  return ['turnover', 'round', ...amounts.map((name) => `mission-${name}`)].includes(key);
}
