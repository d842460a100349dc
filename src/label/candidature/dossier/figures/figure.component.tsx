import type { VNode } from 'preact';
import { Mark as MarkSign } from '#evidence/parts.tsx';
import { agreedUnit } from '#evidence/public.ts';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { withUnit } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { lowerBoundWords } from '#register/public.ts';
import { dossierWords } from '../../../core/dossier.messages.ts';
import type { Mark } from '../../../model/call-content.rules.ts';
import { isCountedMinimum } from './counts.rules.ts';
import type { OfferedFigure } from './queries.ts';

/** A figure as a choice or as a frozen version shows it: never without perimeter, source and date. */
export interface SaidFigure {
  readonly value: number | null;
  readonly precision: 'exact' | 'about' | 'more_than';
  /** Says « au moins » in place of « plus de ». */
  readonly isMinimum?: boolean;
  readonly text: Said | null;
  readonly unit: Said;
  readonly perimeter: Said;
  readonly source: { readonly name: string; readonly url: string | null } | null;
  readonly asOf: PartialDate | null;
  readonly mark: Mark;
  readonly note?: Said | null;
}

const precisions = {
  exact: { fr: '', en: '' },
  about: { fr: 'environ ', en: 'about ' },
  more_than: { fr: 'plus de ', en: 'more than ' },
} as const;

export function precisionText(
  { precision, isMinimum }: Pick<SaidFigure, 'precision' | 'isMinimum'>,
  lang: Lang,
): string {
  return isMinimum ? `${lowerBoundWords.atLeast[lang]} ` : precisions[precision][lang];
}

type FigureValue = Pick<SaidFigure, 'value' | 'precision' | 'isMinimum' | 'text' | 'unit'>;

/** A count of the directory, as the dossier will print it. */
export function countText(count: Pick<SaidFigure, 'value' | 'precision'>, unit: Said, lang: Lang): string {
  return figureText({ ...count, isMinimum: count.precision === 'more_than', text: null, unit }, lang);
}

/** The value on a page: « environ 400 organisations », "about €200M". */
export function figureText(figure: FigureValue, lang: Lang): string {
  const { value, unit } = figure;
  return lang === 'en' && value !== null && unit.en.endsWith('€')
    ? precisionText(figure, lang) + withUnit(formatNumber(value, lang), unit.en, lang)
    : exportedFigure({ ...figure, unit: { ...unit, [lang]: agreedUnit(value, unit[lang], lang) } }, lang);
}

/** In documents and exports, the unit always comes last. */
export function exportedFigure(figure: FigureValue, lang: Lang): string {
  if (figure.value === null) return figure.text?.[lang] ?? (lang === 'fr' ? 'non connu' : 'not known');
  return `${precisionText(figure, lang)}${formatNumber(figure.value, lang)} ${figure.unit[lang]}`.trim();
}

/** Where the value comes from, on one line. */
export function FigureProof(props: { visit: Visit; figure: SaidFigure }): VNode {
  return (
    <p class="field-hint">
      <FigureSource {...props} />
    </p>
  );
}

/** The same without its paragraph, for the hint of a choice. */
export function FigureSource({ visit, figure }: { visit: Visit; figure: SaidFigure }): VNode {
  const { lang } = visit;
  const w = inLang(dossierWords, lang);
  const colon = lang === 'fr' ? '\u00a0: ' : ': ';
  return (
    <>
      {w.perimeter}
      {colon}
      {figure.perimeter[lang]}. {w.sourceName}
      {colon}
      {figure.source === null ? (
        <span class="unknown">{w.noSource}</span>
      ) : figure.source.url === null ? (
        figure.source.name
      ) : (
        <a href={figure.source.url}>{figure.source.name}</a>
      )}{' '}
      <MarkSign visit={visit} mark={figure.mark} />.{' '}
      {figure.asOf === null ? (
        <span class="unknown">{w.dateUnknown}</span>
      ) : (
        `${w.date}${colon}${formatPartialDate(figure.asOf, lang)}`
      )}
      .{figure.note && ` ${figure.note[lang]}`}
    </>
  );
}

/** A figure of evidence in the words of this module's pages. */
export function saidFigure(figure: OfferedFigure): SaidFigure {
  const { source } = figure;
  return {
    ...figure,
    isMinimum: isCountedMinimum(figure),
    note: figure.isPrivate ? figure.note : null,
    source: source && { name: source.publisher, url: source.url },
  };
}
