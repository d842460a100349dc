// Blocks in a word processor's file. A drawing is a table whose bars are shaded lines, so its labels and values can be edited.
import { ImageRun, Paragraph, TextRun } from 'docx';
import type { Block, BlockOf, Item, Profile } from '../blocks/block.ts';
import { pixelsOf } from '../blocks/cards.ts';
import { chartScale, timelineScale, yearsOf } from '../blocks/charts.ts';
import { inks, toneColour } from '../blocks/shapes.ts';
import { blockTable, dotsLegend, itemText, joined, labelled, profileFacts } from '../blocks/text.ts';
import { type BlockPart, storedPicture } from './designed-document.ts';
import { pictureParts, unbrokenHeightMax } from './docx-pictures.ts';
import { cardMargin, cardTable, layoutTable, rule, writtenTable } from './docx-tables.ts';
import {
  clean,
  type DocxPart,
  inLanguage,
  paragraph,
  runs,
  small,
  textWidth,
  tight,
  type Writer,
} from './docx-text.ts';
import { ruledTables } from './rich-text-blocks.ts';

/** `from` and `to` are shares of the axis. */
interface Bar {
  readonly from: number;
  readonly to: number;
  readonly fill: string;
}

/** One for each row of the block's table. A kind that has no bars gives none. */
function barsOf(block: Block, { deep, bar }: Writer): Bar[] {
  if (block.kind !== 'chart' && block.kind !== 'timeline') return [];
  const { min, max, hasHighlight } = block.kind === 'chart' ? chartScale(block) : timelineScale(block);
  const between = (ends: readonly number[], fill: string): Bar => ({
    from: (Math.min(...ends) - min) / (max - min),
    to: (Math.max(...ends) - min) / (max - min),
    fill: fill.replace('#', ''),
  });
  if (block.kind === 'timeline')
    return block.items.map((one) => between(yearsOf(one) ?? [min], toneColour(one.tone ?? 0)));
  return block.items.map(({ value, isHighlighted, isMissing }) =>
    between([0, value.amount ?? 0], isHighlighted ? deep : hasHighlight || isMissing ? inks.grey : bar),
  );
}

function barLine({ from, to, fill }: Bar, width: number, height: number): Paragraph {
  const spacing = { after: 30, line: height, lineRule: 'exact' } as const;
  if (!(to > from)) return new Paragraph({ spacing });
  const indent = { left: Math.round(from * width), right: Math.round(Math.min(0.99 - from, 1 - to) * width) };
  return new Paragraph({ spacing, indent, shading: { fill } });
}

const cellMargins = { top: 30, bottom: 30, left: 60, right: 60 } as const;
/** A longer drawing may be split between two pages. */
const unbrokenRowsMax = 7;

function drawingTable(block: Block, writer: Writer): DocxPart[] {
  // Dots are one bar: the count, on the scale of the total.
  const isDots = block.kind === 'chart' && block.shape === 'dots';
  const rows = isDots
    ? [{ cells: ['', dotsLegend(block, writer.lang)] }]
    : blockTable(block, writer.lang).rows;
  const bars = barsOf(block, writer);
  const widths = [0.38, 0.42, 0.2].map((share) => share * textWidth);
  const cells = rows.map(({ cells: [label = '', ...details] }, rank) => {
    const options = { ...tight, keepNext: rows.length <= unbrokenRowsMax && rank < rows.length - 1 };
    const value = details.pop() ?? '';
    return [
      [paragraph(label, options, { size: 19 }), ...details.map((text) => paragraph(text, options, small))],
      [barLine(bars[rank] ?? { from: 0, to: 0, fill: '' }, 0.4 * textWidth, 220)],
      [paragraph(value, { ...tight, alignment: 'right' }, { size: 19, bold: true })],
    ];
  });
  return rows.length === 0
    ? []
    : [layoutTable(cells, widths, () => ({ verticalAlign: 'center', margins: cellMargins }))];
}

const noted = (text: string, number: number | undefined): string =>
  number ? `${text}\u00a0[${number}]` : text;

function figureCards(items: readonly Item[], notes: readonly number[], writer: Writer): DocxPart[] {
  const values = items.map((item) => itemText(item, writer.lang));
  const size = items.length > 2 && values.some((text) => text.length > 16) ? 26 : 34;
  const cards = items.map(({ label, note }, rank) => [
    paragraph(values[rank] ?? '', tight, { size, bold: true, color: writer.deep }),
    paragraph(noted(label, notes[rank]), tight, { size: 20 }),
    ...(note ? [paragraph(note, tight, small)] : []),
  ]);
  return items.length === 0
    ? []
    : [cardTable(cards, items.length === 4 ? 2 : Math.min(3, items.length), writer)];
}

/** In pixels. */
const tileSide = 40;

function tile({ name, image, initials = '' }: Profile, { images, deep }: Writer): Paragraph {
  const data = image && images?.get(image.sha256);
  if (!data)
    return paragraph(initials, { ...tight, alignment: 'center' }, { size: 28, bold: true, color: deep });
  const { width, height } = pixelsOf(data);
  const scale = tileSide / Math.max(width, height);
  const transformation = { width: width * scale, height: height * scale };
  const altText = { name: 'Logo', description: clean(name) };
  const run = new ImageRun({ type: image.format === 'png' ? 'png' : 'jpg', data, transformation, altText });
  return new Paragraph({ ...tight, alignment: 'center', children: [run] });
}

function profileTable({ items, isRanked }: BlockOf<'profiles'>, writer: Writer): DocxPart[] {
  const { lang } = writer;
  const tileWidth = items.some((one) => one.image ?? one.initials) ? 850 : 0;
  const factsWidth = isRanked && items.some((one) => one.facts?.length) ? 2900 : 0;
  const rows = items.map((profile, rank) => {
    const { name, badge, detail, text, textLang } = profile;
    const facts = profileFacts(profile, lang).map((fact) =>
      paragraph(labelled(fact.label, fact.text, lang), tight, { size: 17 }),
    );
    const title = runs(isRanked && facts.length > 0 ? `${rank + 1}. ${name}` : name, {
      size: 20,
      bold: true,
    });
    const texts = [
      new Paragraph({ ...tight, children: [...title, ...runs(` ${joined(badge, detail)}`, small)] }),
      ...(text ? [paragraph(text, tight, { size: 17, ...inLanguage(textLang) })] : []),
    ];
    return [
      ...(tileWidth ? [[tile(profile, writer)]] : []),
      ...(factsWidth ? [texts, facts] : [[...texts, ...facts]]),
    ];
  });
  const widths = [tileWidth, textWidth - tileWidth - factsWidth, factsWidth].filter(Boolean);
  const look = { verticalAlign: 'center', margins: cellMargins, borders: { top: rule } } as const;
  return rows.length === 0
    ? []
    : [
        layoutTable(
          rows,
          widths,
          () => look,
          items.every(({ text = '' }) => text.length < 500),
        ),
      ];
}

function contentParts({ block, itemNotes = [], breaks }: BlockPart, writer: Writer): DocxPart[] {
  if (block.kind === 'figures') return figureCards(block.items, itemNotes, writer);
  if (block.kind === 'profiles') return profileTable(block, writer);
  if (block.kind === 'table')
    // Two tables that touch would become one.
    return ruledTables(blockTable(block, writer.lang)).flatMap((table, rank) => [
      ...(rank > 0 ? [new Paragraph({})] : []),
      writtenTable(table, writer),
    ]);
  if (block.kind !== 'picture') return drawingTable(block, writer);
  const picture = storedPicture(block, writer.images);
  const items = picture ? block.items : [...block.items, ...(block.values ?? [])];
  const heightMax = items.length === 0 && breaks ? 760 : unbrokenHeightMax;
  // The values come first, so that the title need not stay on the picture's page.
  return [
    ...(items.length > 1
      ? drawingTable({ ...block, kind: 'chart', shape: 'bars', items }, writer)
      : figureCards(items, [], writer)),
    ...(picture ? pictureParts(picture, picture.credit, heightMax, breaks) : []),
  ];
}

export function titleParts(title: string | undefined, { deep }: Writer, size = 22): Paragraph[] {
  const options = { keepNext: true, spacing: { before: size < 22 ? 0 : 240, after: 80 } };
  return title ? [paragraph(title, options, { size, bold: true, color: deep })] : [];
}

/** The lines above and below a block's content. The last is never left out, since two tables that touch would become one. */
function surroundings(
  { block, noteNumber }: BlockPart,
  size: number,
): Record<'above' | 'below', Paragraph[]> {
  const above = noted(block.caption || (noteNumber ? 'Note' : ''), noteNumber);
  const below = [block.caveat, !noteNumber && block.note].filter(Boolean).join('\n');
  return {
    above: above ? [paragraph(above, { keepNext: true, spacing: { after: 80 } }, { ...small, size })] : [],
    below: [paragraph(below, { spacing: { before: 60, after: below ? 120 : 0 } }, { ...small, size })],
  };
}

/** Everything but its title. */
export function blockParts(part: BlockPart, writer: Writer): DocxPart[] {
  const { above, below } = surroundings(part, 17);
  return [...above, ...contentParts(part, writer), ...below];
}

/** Each chart is a card, with each value above its bar. */
export function rowParts(parts: readonly BlockPart[], writer: Writer): DocxPart[] {
  const width = Math.floor(textWidth / parts.length) - 2 * cardMargin;
  const cards = parts.map((part) => {
    const { above, below } = surroundings(part, 15);
    const { rows } = blockTable(part.block, writer.lang);
    const lines = barsOf(part.block, writer).flatMap((bar, rank) => {
      const [label = '', text = ''] = rows[rank]?.cells ?? [];
      const children = [
        ...runs(label, { size: 16 }),
        new TextRun('\t'),
        ...runs(text, { size: 16, bold: true }),
      ];
      return [
        new Paragraph({ ...tight, tabStops: [{ type: 'right', position: width }], children }),
        barLine(bar, width, 80),
      ];
    });
    return [...titleParts(part.block.title, writer, 19), ...above, ...lines, ...below];
  });
  return [cardTable(cards, parts.length, writer), paragraph('', tight)];
}
