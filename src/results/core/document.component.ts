// What the programme's PDF and a territory's share.

import { inLang, type Lang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import {
  type BlockPart,
  type DesignedDocument,
  type DocumentPart,
  printedFigure,
} from '#kit/pdf/designed-document.ts';
import { yearStatusText } from '#network/parts.tsx';
import { type Card, type Figure, knownFigure, lacksSpending, shownFigures } from './figure.rules.ts';
import { resultWords } from './messages.ts';
import type { Period } from './period.rules.ts';
import {
  coverageText,
  definitionsOf,
  missingText,
  nameText,
  splitRows,
  valueText,
} from './wording.component.ts';

interface Content {
  readonly title: string;
  readonly issuer: string;
  /** The address of the same page. */
  readonly url: string;
  readonly period: Period;
  readonly cards: readonly Card[];
  /** They follow the cards. */
  readonly blocks: readonly DocumentPart[];
  /** Those that the blocks show. */
  readonly figures: readonly Figure[];
}

export function tableBlocks(
  title: string,
  head: readonly string[],
  rows: readonly string[][],
): DocumentPart[] {
  if (rows.length === 0) return [];
  const isFilled = (_: string, column: number): boolean => rows.some((row) => row[column]);
  return [
    { kind: 'heading', level: 1, text: title },
    {
      kind: 'table',
      caption: '',
      head: head.filter(isFilled),
      rows: rows.map((row) => row.filter(isFilled)),
    },
  ];
}

export function splitBlocks(figures: readonly Figure[], lang: Lang): DocumentPart[] {
  const mark = knownFigure(figures, 'jobsChange')?.isFictitious ? ` (${resultWords.fictitious[lang]})` : '';
  return tableBlocks(resultWords.split[lang] + mark, resultWords.splitHead[lang], splitRows(figures, lang));
}

function panelOf(card: Card, lang: Lang, numberOf: (figure: Figure) => number): BlockPart[] {
  const [lead, ...others] = card.figures;
  const group = (
    figures: readonly Figure[],
    texts: { title?: string; caption?: string; caveat?: string },
  ): BlockPart => {
    const items = figures.map((one) =>
      printedFigure({
        value: valueText(one, lang),
        label: nameText(one, lang),
        note: coverageText(one, lang),
      }),
    );
    return {
      kind: 'block',
      block: { kind: 'figures', title: '', ...texts, items },
      itemNotes: figures.map(numberOf),
    };
  };
  const real = shownFigures(others.filter((one) => !one.isFictitious));
  const fictitious = shownFigures(others.filter((one) => one.isFictitious));
  const missing = lead?.value === null ? missingText(lead, lang) : '';
  return [
    group(lead && lead.value !== null ? [lead] : [], { title: card.name[lang], caption: card.aim?.[lang] }),
    group(real, { caveat: lacksSpending(card) ? resultWords.spendingUnknown[lang] : missing }),
    group(fictitious, { caveat: fictitious.length > 0 ? resultWords.rehearsal[lang] : '' }),
  ];
}

export function resultsDocument({ lang, ctx, site }: Visit, content: Content): DesignedDocument {
  const w = inLang(resultWords, lang);
  const { cards, period } = content;
  const shown = [...cards.flatMap((card) => shownFigures(card.figures)), ...content.figures];
  const definitions = definitionsOf(shown, lang);
  const bySource = [...Map.groupBy(definitions, (one) => one.source)];
  const order = bySource.flatMap(([, own]) => own.map((one) => one.key));
  const numberOf = ({ key }: Pick<Figure, 'key'>): number => order.indexOf(key) + 1;
  const groups = bySource.map(([shared, own]) => ({
    shared,
    notes: own.map((one) => ({ label: one.title, number: numberOf(one), text: one.text })),
  }));
  return {
    layout: 'designed',
    standard: 'ua-1',
    lang,
    title: content.title,
    subtitle: content.issuer,
    colour: site.identity.colour,
    meta: [
      {
        label: '',
        value: [
          w.asOf(formatPartialDate(period.day, lang)),
          period.status && yearStatusText(period.status, lang),
          content.url,
        ]
          .filter(Boolean)
          .join(' · '),
      },
    ],
    blocks: [
      { kind: 'panels', panels: cards.map((card) => panelOf(card, lang, numberOf)) },
      ...content.blocks,
      { kind: 'heading', level: 1, text: w.method },
      { kind: 'paragraph', muted: true, keepWithNext: true, text: `${w.noCause} ${w.publicOnly}` },
      { kind: 'notes', groups },
    ],
    footer: '',
    at: new Date(`${civilDay(ctx.now())}T00:00:00Z`),
  };
}
