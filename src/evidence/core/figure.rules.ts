import { isSingular } from '#kit/base/grammar.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { withUnit } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { type Scope, scopedPath } from '#kit/context/scope.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';

/** How well a statement is established: read in the source, read in the press or a third party, inferred, not established. */
export const marks = ['S', 'P', 'I', '?'] as const;
export type Mark = (typeof marks)[number];
export type Precision = 'exact' | 'about' | 'more_than';
/** `rivals`: the values contradict each other. `series`: same thing, other dates, places or statuses. */
export type Reading = 'rivals' | 'series';
/** What the sources say of their own number: said by whoever enters the figure, never computed. */
export type Standing = 'equal' | 'most_sources' | 'minority';

/** Who said it. `url` null: the page was not recorded, unless the source is `internal`. */
export interface Source {
  readonly id: string;
  readonly key: string;
  readonly publisher: string;
  readonly title: Said;
  readonly url: string | null;
  /** A document that its owner holds and that has no public address. */
  readonly internal?: true;
  readonly published: PartialDate | null;
  readonly note: Said | null;
}

/** What is counted, and how. */
export interface Indicator {
  readonly id: string;
  /** Unique among its owner's indicators. */
  readonly slug: string;
  /** Its owner, when that is a territory other than the main one. */
  readonly territory?: Scope;
  readonly name: Said;
  readonly definition: Said;
  /** Empty for what is not a number. */
  readonly unit: Said;
  readonly reading: Reading;
  readonly note: Said | null;
}

/** One value of an indicator, as one source gives it. Exactly one of `value`, `text`, `unknownReason` is not null. */
export interface Figure {
  readonly id: string;
  readonly indicatorId: string;
  readonly perimeter: Said;
  readonly value: number | null;
  readonly precision: Precision;
  /** What this source counted, when it is not the indicator's unit. */
  readonly unit: Said | null;
  readonly text: Said | null;
  readonly unknownReason: Said | null;
  readonly asOf: PartialDate | null;
  readonly source: Source | null;
  readonly mark: Mark;
  readonly standing: Standing;
  readonly note: Said | null;
  readonly replaces: string | null;
  readonly replacedBy: string | null;
  /** The code of what was counted, for a figure that Totem calculated. */
  readonly definition?: string;
  /** The codes of the places to which that calculation was limited. */
  readonly places?: readonly string[];
  /** Its perimeter without those codes. */
  readonly shortPerimeter?: Said;
  /** The reason, once it is withdrawn. */
  readonly withdrawn?: string;
}

/** An indicator with the values given for it. */
export interface IndicatorFigures {
  readonly indicator: Indicator;
  readonly figures: readonly Figure[];
}

/** Why no single number may be printed for an indicator. */
export type SingleValueRefusal = 'NO_FIGURE' | 'RIVAL_FIGURES' | 'UNKNOWN_VALUE' | 'NO_SOURCE_PAGE';

/**
 * May this figure be printed alone, as if it were the number? Only with a recorded source page or internal document, and only when it is known
 * (GRE-17; test case: the area of the totem).
 */
export function mayStandAlone(figure: Figure): boolean {
  return !isUnknown(figure) && isTraceable(figure);
}

/**
 * The one value of an indicator, or every reason why there is none. Never averages, never picks among rivals (GRE-16).
 */
export function singleValue(figures: readonly Figure[]): Result<Figure, SingleValueRefusal> {
  const [only] = figures;
  if (!only) return refuse('NO_FIGURE');
  const refusals: SingleValueRefusal[] = [];
  if (figures.length > 1) refusals.push('RIVAL_FIGURES');
  if (figures.every(isUnknown)) refusals.push('UNKNOWN_VALUE');
  if (figures.some((figure) => !isTraceable(figure))) refusals.push('NO_SOURCE_PAGE');
  return refusals.length > 0 ? refuse(...refusals) : ok(only);
}

export function isUnknown(figure: Figure): boolean {
  return figure.value === null && figure.text === null;
}

/** Neither corrected nor withdrawn. */
export function isInForce(figure: Figure): boolean {
  return figure.replacedBy === null && figure.withdrawn === undefined;
}

function isTraceable({ source }: Figure): boolean {
  return source !== null && (source.url !== null || source.internal === true);
}

const precisionWords = {
  exact: { fr: '', en: '' },
  about: { fr: 'environ ', en: 'about ' },
  more_than: { fr: 'plus de ', en: 'more than ' },
} as const satisfies Record<Figure['precision'], Said>;

const notKnown: Said = { fr: 'non connu', en: 'not known' };

/** The value as it is read: « environ 400 », « 12 novembre 2014 », and « non connu » rather than a zero. Without its unit. */
export function figureWords(figure: Figure, lang: Lang): string {
  return `${precisionOf(figure, lang)}${bareWords(figure, lang)}`;
}

export function figureWithUnit(figure: Figure, indicator: Indicator, lang: Lang): string {
  return withUnit(figureWords(figure, lang), unitAfter(figure, indicator, lang), lang);
}

/** The value without the word of its precision, for a card that sets the two in different sizes. */
export function bareWords(figure: Figure, lang: Lang): string {
  if (figure.text) return figure.text[lang];
  return figure.value === null ? notKnown[lang] : formatNumber(figure.value, lang);
}

/** « environ », « plus de » with its space, or nothing. */
export function precisionOf(figure: Figure, lang: Lang): string {
  return figure.value === null ? '' : precisionWords[figure.precision][lang];
}

/** The unit this figure was counted in: its own, or its indicator's; empty for what is not a number. */
export function unitOf(figure: Figure, indicator: Indicator): Said {
  if (figure.value === null) return { fr: '', en: '' };
  return figure.unit ?? indicator.unit;
}

/** The units of funded projects' results and of the shipped calls. Any other is free text, whose singular is not known. */
const singularUnits: ReadonlyMap<string, string> = new Map([
  ['articles', 'article'],
  ['companies', 'company'],
  ['contacts', 'contact'],
  ['emplois', 'emploi'],
  ['exits', 'exit'],
  ['funds', 'fund'],
  ['implantations', 'implantation'],
  ['jobs', 'job'],
  ['sorties', 'sortie'],
  ['startups', 'startup'],
]);

/** The unit as it is read after the value: "1 exit", "2 exits". */
export function unitAfter(figure: Figure, indicator: Indicator, lang: Lang): string {
  return agreedUnit(figure.value, unitOf(figure, indicator)[lang], lang);
}

export function agreedUnit(value: number | null, unit: string, lang: Lang): string {
  return value !== null && isSingular(value, lang) ? (singularUnits.get(unit) ?? unit) : unit;
}

/** Where all the values of an indicator are, each at its anchor. */
export function figureAddress({ slug, territory }: Indicator, figure?: Figure): string {
  const path = `/chiffres/${slug}${figure ? `#chiffre-${figure.id}` : ''}`;
  return territory ? scopedPath('territory', territory, path) : path;
}
