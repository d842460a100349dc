import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Item } from '#kit/blocks/block.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type BlockPart, blockPart } from '#kit/pdf/designed-document.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import type { CallContent, CallIndicator } from '../../model/call-content.rules.ts';
import type { DepositFigure, Frozen } from '../../model/deposit-content.rules.ts';
import { exportedFigure } from '../dossier/figures/figure.component.tsx';
import { downloadWords } from './messages.ts';

const keyFiguresMax = 6;

interface Given {
  readonly indicator: CallIndicator;
  readonly figure: DepositFigure;
}

/** The figures of an application as blocks. Sources are numbered in the order of the call. */
export class PrintedFigures {
  readonly #lang: Lang;
  readonly #hasFullNotes: boolean;
  readonly #given: readonly Given[];
  readonly #sources: readonly string[];

  /** `notesBefore` are those of a dossier's data blocks. With them, its own notes also take the method and the codes of places. */
  constructor(call: CallContent, { figures }: Frozen, lang: Lang, notesBefore?: readonly string[]) {
    const indicators = call.criteria.flatMap(({ key }) =>
      call.indicators.filter((one) => one.criterion === key),
    );
    this.#lang = lang;
    this.#hasFullNotes = notesBefore !== undefined;
    this.#given = indicators.flatMap((indicator) => {
      const filled = figures.find((one) => one.indicator === indicator.key)?.figure;
      return filled && 'given' in filled ? [{ indicator, figure: filled.given }] : [];
    });
    const all = this.#given.flatMap(({ figure }) => [figure, ...(figure.earlier ?? [])]);
    this.#sources = [...new Set([...(notesBefore ?? []), ...all.map((one) => this.#note(one))])].filter(
      (text) => text !== '',
    );
  }

  keyFigures(): PdfBlock[] {
    const items = this.keyOnes().map(({ indicator, figure }) => ({
      value: exportedFigure(figure, this.#lang),
      label: indicator.name[this.#lang],
      note: `${this.#perimeter(figure)}, ${this.#dated(figure)}`,
    }));
    return items.length === 0 ? [] : [{ kind: 'figures', items }];
  }

  /** A table, a chart for each figure that has earlier values, and one for figures of the same unit and perimeter. */
  ofCriterion(key: string): (PdfBlock | BlockPart)[] {
    const lang = this.#lang;
    const w = inLang(downloadWords, lang);
    const given = this.#given.filter(({ indicator }) => indicator.criterion === key);
    if (given.length === 0) return [];
    const rows = given.map(({ indicator, figure }) => [
      indicator.name[lang],
      exportedFigure(figure, lang),
      this.#perimeter(figure),
      this.#dated(figure),
    ]);
    const series = given.flatMap(({ indicator, figure }): BlockPart[] => {
      if (!figure.earlier) return [];
      const items = [...figure.earlier, figure].map((one) => this.#bar(this.#dated(one), one));
      const title = `${indicator.name[lang]} (${this.#perimeter(figure)})`;
      return [blockPart({ kind: 'chart', shape: 'columns', title, items })];
    });
    const comparable = Map.groupBy(
      given.filter(({ figure }) => figure.value !== null && figure.unit.fr !== ''),
      ({ figure }) => `${figure.unit.fr}\n${figure.perimeter.fr}`,
    );
    const comparisons = [...comparable.values()].flatMap(([first, ...others]): BlockPart[] => {
      if (!first || others.length === 0) return [];
      const items = [first, ...others].map(({ indicator, figure }) =>
        this.#bar(`${indicator.name[lang]}, ${this.#dated(figure)}`, figure),
      );
      const title = w.comparison(this.#perimeter(first.figure));
      return [blockPart({ kind: 'chart', shape: 'bars', title, items })];
    });
    const head = [w.indicator, w.value, w.perimeter, w.dateAndSource];
    const notes = given.flatMap(({ indicator, figure }): PdfBlock[] =>
      figure.note && !this.#isCounted(figure)
        ? [{ kind: 'paragraph', text: `${indicator.name[lang]}. ${figure.note[lang]}`, muted: true }]
        : [],
    );
    return [{ kind: 'table', caption: w.figures, head, rows }, ...notes, ...series, ...comparisons];
  }

  /** A line for each of a criterion's figures that is second-hand or not established. */
  cautions(key: string): PdfBlock[] {
    const w = inLang(downloadWords, this.#lang);
    return this.#given
      .filter(({ indicator, figure }) => indicator.criterion === key && ['P', '?'].includes(figure.mark))
      .map(({ indicator, figure }) => ({
        kind: 'paragraph',
        text: `${indicator.name[this.#lang]}. ${figure.mark === 'P' ? w.secondHand : w.unconfirmed}`,
        muted: true,
      }));
  }

  notes(): readonly string[] {
    return this.#sources;
  }

  sources(): PdfBlock[] {
    return this.#sources.map((text, rank) => ({
      kind: 'paragraph',
      text: `[${rank + 1}] ${text}`,
      muted: true,
    }));
  }

  /** Those that the key figures cite. */
  keySources(): PdfBlock[] {
    const cited = new Set(this.keyOnes().map(({ figure }) => this.#sources.indexOf(this.#note(figure))));
    return this.sources().filter((_, rank) => cited.has(rank));
  }

  keyOnes(): Given[] {
    return this.#given.filter(({ figure }) => figure.value !== null).slice(0, keyFiguresMax);
  }

  /** Its remark is then the directory's method. */
  #isCounted(figure: DepositFigure): boolean {
    return this.#hasFullNotes && figure.definition !== undefined && figure.source !== null;
  }

  #perimeter(figure: DepositFigure): string {
    return ((this.#isCounted(figure) && figure.shortPerimeter) || figure.perimeter)[this.#lang];
  }

  #note(figure: DepositFigure): string {
    if (!this.#isCounted(figure)) return sourceText(figure);
    const lang = this.#lang;
    const noted = downloadWords.countedNote[lang](figure.perimeter[lang], sourceText(figure));
    return [figure.note?.[lang], noted].filter(Boolean).join(' ');
  }

  #bar(label: string, figure: DepositFigure): Item {
    const text = exportedFigure(figure, this.#lang);
    return { label, value: { precision: 'stored', amount: figure.value, unit: null, text } };
  }

  #dated(figure: DepositFigure): string {
    const w = inLang(downloadWords, this.#lang);
    const date = figure.asOf === null ? w.noDate : formatPartialDate(figure.asOf, this.#lang);
    const number = this.#sources.indexOf(this.#note(figure)) + 1;
    return number === 0 ? `${date}, ${w.noSource}` : `${date}\u00a0[${number}]`;
  }
}

function sourceText({ source }: DepositFigure): string {
  return [source?.name, source?.url].filter(Boolean).join('\n');
}
