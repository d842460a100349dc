// A figure in words, the same on a page and in a document.
import { counted, isSingular } from '#kit/base/grammar.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { signedText, sumShort, verdictText } from '#register/public.ts';
import { type Figure, type FigureKey, isChange, isMoney, shownFigures } from './figure.rules.ts';
import { figureWords } from './figures.messages.ts';
import type { LabelStatus } from './label.rules.ts';
import { resultWords as w } from './messages.ts';

function isOutOf(key: FigureKey): boolean {
  return key === 'commitmentsKept' || key === 'actionsOnCourse';
}

export function valueText({ key, value, of, isFloor }: Figure, lang: Lang): string {
  if (value === null) return w.unknown[lang];
  if (isChange(key) || key === 'jobsTotalChange') return signedText(value, lang);
  const text = isMoney(key) ? sumShort(String(value), 'money', lang) : formatNumber(value, lang);
  if (isOutOf(key) && of) return `${text} ${w.outOf[lang]} ${formatNumber(of, lang)}`;
  return isFloor ? `${w.atLeast[lang]} ${text}` : text;
}

/** What follows the value. */
export function nameText({ key, value, of }: Figure, lang: Lang): string {
  const [one, many = one] = figureWords[key].name[lang];
  const count = (isOutOf(key) && of) || value;
  return count !== null && isSingular(count, lang) ? one : many;
}

export function figureText(figure: Figure, lang: Lang): string {
  return `${valueText(figure, lang)} ${nameText(figure, lang)}`;
}

/** Figures of one set of books, on one line. */
export function figuresText(figures: readonly Figure[], lang: Lang): string {
  const text = figures.map((one) => figureText(one, lang)).join(' · ');
  return figures.some((one) => one.isFictitious) ? `${text} (${w.fictitious[lang]})` : text;
}

/** The name without a value before it. */
export function titleText(key: FigureKey, lang: Lang): string {
  const [one, many = one] = figureWords[key].name[lang];
  return isMoney(key) ? `Euros ${many}` : many.charAt(0).toUpperCase() + many.slice(1);
}

function declaredText({ key, value, declared = null }: Figure, lang: Lang): string {
  if (declared === null) return '';
  if (declared === value) return w.declared[lang];
  return w.including[lang](`${valueText({ key, value: declared, href: null }, lang)} ${w.declared[lang]}`);
}

/** « 3 capitales ». Only a single word is put in the plural, since a kind is the office's own text. */
function kindText(kind: string, count: number, lang: Lang): string {
  const [, word, rest = ''] = /^(\p{L}\p{Ll}+[eé])( French Tech)?$/u.exec(kind) ?? [];
  return word && lang === 'fr'
    ? counted(count, lang, word.toLowerCase()) + rest
    : w.ofKind[lang](count, kind);
}

/** Its years, its coverage, and whether a target is reached. */
export function coverageText(figure: Figure, lang: Lang): string {
  const { years, verdict } = figure;
  const reached = verdict && verdictText(verdict, lang, figure.hasTimeLeft);
  return [
    years,
    ...(figure.kinds ?? []).map(({ kind, kindEn, count }) =>
      kindText((lang === 'en' && kindEn) || kind, count, lang),
    ),
    figure.cost && w.boughtFor[lang](valueText({ ...figure, value: figure.cost }, lang)),
    figure.isRestated && w.restated[lang],
    declaredText(figure, lang),
    figure.afterLabel && w.afterLabel[lang](formatNumber(figure.afterLabel, lang)),
    coveredText(figure, lang),
    figure.territories && w.territoriesCovered[lang](figure.territories.measured, figure.territories.of),
    reached && w.target[lang](reached),
  ]
    .filter(Boolean)
    .join(', ');
}

/** « chiffre connu pour 12 entreprises sur 30 ». Blank when it covers all that it could. */
function coveredText({ key, known, of }: Figure, lang: Lang): string {
  if (key === 'commitmentsKept') return of && of !== known ? w.withoutOutcome[lang](of - (known ?? 0)) : '';
  if (!known || known === of) return '';
  const isOfCompanies = key !== 'jobs' && key.startsWith('jobs');
  const count = key.startsWith('mission')
    ? counted(known, lang, 'mission')
    : (isOfCompanies ? w.companiesCovered : w.awardsCovered)[lang](known);
  return of ? `${w.knownFor[lang]} ${count} ${w.outOf[lang]} ${formatNumber(of, lang)}` : count;
}

/** The parts of the change in jobs, then their sum, each with its number of companies. */
export function splitRows(figures: readonly Figure[], lang: Lang): string[][] {
  const [change, ...parts] = figures.filter((one) => isChange(one.key));
  if (!change || change.value === null) return [];
  return [...parts, change].map((one) => [
    titleText(one.key, lang),
    one.known ? formatNumber(one.known, lang) : '',
    valueText(one, lang),
  ]);
}

function sourceText({ key, source }: Figure, lang: Lang): string {
  return (source ?? figureWords[key].source)[lang];
}

/** Stands for a card's first figure when it is unknown. */
export function missingText({ key }: Figure, lang: Lang): string {
  if (isMoney(key)) return w.noAmount[lang];
  if (key === 'commitmentsKept') return w.noCommitment[lang];
  return w.noFigure[lang];
}

export function labelText({ state, since }: LabelStatus, lang: Lang): string {
  const start = since ? w.labelSince[lang](formatPartialDate(since, lang)) : 'Label';
  return state === 'held' && since ? start : `${start} (${w.labelStates[lang][state]})`;
}

export interface Definition {
  readonly key: FigureKey;
  readonly title: string;
  readonly text: string;
  readonly source: string;
}

/** One for each kind of known figure, in their order. */
export function definitionsOf(figures: readonly Figure[], lang: Lang): Definition[] {
  const known = shownFigures(figures);
  return [...Map.groupBy(known, (one) => one.key)].map(([key, own]) => ({
    key,
    title: titleText(key, lang),
    text: figureWords[key].definition[lang],
    source: w.source[lang]([...new Set(own.map((one) => sourceText(one, lang)))].join(' ; ')),
  }));
}
