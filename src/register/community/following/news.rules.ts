// The words of one piece of news, in a feed and in a mail.

import type { Lang } from '#kit/base/i18n.ts';
import { kindOf, sectorsOf, summaryIn } from '#register/actors/actors/display.rules.ts';
import { factText, typeText, valueText } from '#register/actors/company-facts/display.rules.ts';
import { placeText } from '#register/actors/core/country.rules.ts';
import { untilText } from '#register/actors/needs/cells.rules.ts';
import { type Need, needText } from '#register/actors/needs/need.rules.ts';
import type { NewsItem } from './rules.ts';

const isNew = { fr: 'Nouveau dans l’annuaire', en: 'New in the directory' } as const;

function colon(lang: Lang): string {
  return lang === 'fr' ? '\u00a0: ' : ': ';
}

export function newsTitle({ actor, need, round }: NewsItem, lang: Lang): string {
  if (round)
    return `${typeText(round.fact, lang)}, ${valueText(round.fact, lang)}${colon(lang)}${actor.name}`;
  return (need ? needText(need, lang) : isNew[lang]) + colon(lang) + actor.name;
}

function needLine(need: Need, lang: Lang): string {
  return `${needText(need, lang)}, ${untilText(need, lang)}${need.note ? colon(lang) + need.note : ''}`;
}

export function newsLines({ actor, need, needs, round }: NewsItem, lang: Lang): string[] {
  const about = [
    kindOf(actor).name[lang],
    placeText(actor, lang),
    ...sectorsOf(actor).map((one) => one.name[lang]),
  ];
  return [
    about.filter(Boolean).join(' · '),
    summaryIn(actor, lang)?.text ?? '',
    ...(round ? [factText(round.fact, lang)] : (need ? [need] : needs).map((one) => needLine(one, lang))),
  ]
    .map((line) => line.replace(/\s*\n\s*/g, ' '))
    .filter(Boolean);
}

/** Where a new organisation is among the items, its new needs are already in its own lines. */
export function withoutRepeats(items: readonly NewsItem[]): NewsItem[] {
  const listed = new Set(items.flatMap(({ actor, need, round }) => (need || round ? [] : actor.slug)));
  return items.filter(({ actor, need }) => !need || !listed.has(actor.slug));
}
