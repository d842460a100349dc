import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatPartialDate, isPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import type { FactSource } from '../core/actor.rules.ts';

/** Money is integer cents of euros; anything else is a number in its own unit. */
export type Measure = 'number' | 'money';

/** What an indicator measures, which decides with which of a company's figures it is hidden and added up. */
export const topics = {
  headcount: { fr: 'L’effectif total', en: 'The total headcount' },
  staff: { fr: 'Un autre décompte des salariés', en: 'Another count of staff' },
  turnover: { fr: 'Le chiffre d’affaires', en: 'The turnover' },
  funding: { fr: 'Des fonds levés', en: 'Funds raised' },
  other: { fr: 'Autre chose', en: 'Something else' },
} as const satisfies Record<string, Said>;
export type Topic = keyof typeof topics;

export const topicsOf: Readonly<Record<Measure, readonly Topic[]>> = {
  number: ['headcount', 'staff', 'other'],
  money: ['turnover', 'funding', 'other'],
};

/** When a figure holds: what may be added up or compared is of one kind. */
export const figureKinds = {
  end_of_year: { fr: 'total au 31 décembre', en: 'total on 31 December' },
  over_year: { fr: 'total sur l’année', en: 'total over the year' },
  academic_year: { fr: 'année universitaire', en: 'academic year' },
  on_date: { fr: 'à une date donnée', en: 'on a given date' },
} as const satisfies Record<string, Said>;
export type FigureKind = keyof typeof figureKinds;

/** Why a source gives no value: each is a statement, which an empty cell is not. */
export const unknownReasons = {
  not_published: { fr: 'non publié par la source', en: 'not published by the source' },
  confidential: { fr: 'confidentiel', en: 'confidential' },
  not_yet: { fr: 'pas encore connu', en: 'not known yet' },
  counted_elsewhere: { fr: 'compté avec une autre organisation', en: 'counted with another organisation' },
  not_applicable: { fr: 'sans objet cette année-là', en: 'not applicable that year' },
} as const satisfies Record<string, Said>;
export type UnknownReason = keyof typeof unknownReasons;

/** What the territory counts, with its definition and where that definition was read. */
export interface Indicator {
  readonly id: string;
  readonly code: string;
  readonly name: Said;
  readonly definition: Said;
  /** The perimeter of what is counted. */
  readonly counted: Said;
  readonly unit: Said;
  readonly measure: Measure;
  readonly topic: Topic;
  readonly kind: FigureKind;
  /** The slug of the published figure that speaks of the same thing. */
  readonly beside: string | null;
  /** Of the definition; null for the indicators that come with Totem. */
  readonly source: FactSource | null;
}

/** Is this a period that such an indicator can hold? */
export function isPeriodOf(kind: FigureKind, period: string): boolean {
  if (!/^[12]\d{3}/.test(period) || !isPartialDate(period)) return false;
  return kind === 'on_date' || period.length === 4;
}

export function yearOf(period: PartialDate): number {
  return Number(period.slice(0, 4));
}

/** « au 31 décembre 2013 », « en 2013 », « 2013-2014 », « le 12 juin 2014 ». */
export function periodSaid(kind: FigureKind, period: PartialDate, lang: Lang): string {
  const year = yearOf(period);
  if (kind === 'academic_year') return `${year}-${year + 1}`;
  if (kind === 'end_of_year') return lang === 'fr' ? `31 décembre ${year}` : `31 December ${year}`;
  return formatPartialDate(period, lang);
}
