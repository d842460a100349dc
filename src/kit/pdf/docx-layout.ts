import {
  Bookmark,
  Document,
  ExternalHyperlink,
  Footer,
  Header,
  ImageRun,
  type INumberingOptions,
  InternalHyperlink,
  type IParagraphOptions,
  type IRunOptions,
  type IStylesOptions,
  type ITableCellOptions,
  Packer,
  PageNumber,
  Paragraph,
  Table,
  TableBorders,
  TableCell,
  TableRow,
  TextRun,
} from 'docx';
import type { Lang } from '../base/i18n.ts';
import { type MarkdownNode, type MarkdownRun, markdownTree } from '../formats/markdown-tree.ts';
import type { ImageBlock, Picture, Profile } from './brochure.ts';
import { type DocumentColours, documentColours } from './document-colours.ts';
import { withStableBytes } from './docx-stable.ts';
import {
  barLengths,
  barText,
  columnWeight,
  type Letterhead,
  logoSize,
  type PdfBlock,
  type PdfDocument,
  type PdfFact,
} from './pdf-document.ts';
import { settable } from './pdf-text.ts';

export type DocxBlock =
  | PdfBlock
  | ImageBlock
  /** Laid out by the caller. */
  | { readonly kind: 'parts'; make(colours: DocumentColours, numberings: Numberings): Part[] };
type DocxDocument = Omit<PdfDocument, 'blocks'> & {
  readonly blocks: readonly DocxBlock[];
  readonly font?: string;
  /** For `withStableBytes`. */
  readonly files?: ReadonlyMap<string, Buffer>;
  readonly coverPicture?: Picture | null;
  /** It has the boundaries of `docx-marks.ts`. */
  readonly isMarked?: boolean;
  /** How many blocks come before the contents. They start a page. */
  readonly contentsAfter?: number;
};
/** With `isNested`, a numbered list takes its level in Word, and not only its indent. */
export type DocxNode = MarkdownNode & { readonly isNested?: true };
type Part = Paragraph | Table;
/** One entry for each numbered list, so that each starts at its own number. */
type Numberings = INumberingOptions['config'][number][];

// In twentieths of a point, on A4.
const margin = 1360;
export const textWidth = 11_906 - 2 * margin;
const headings = ['Heading1', 'Heading2', 'Heading3'] as const;
export const small = { size: 17, color: '41545D' } as const;
const stamp = { bold: true, allCaps: true, color: 'A8330F' } as const;
const tight = { spacing: { after: 0 } } as const;

/** Word writes a colour without its `#`. */
function wordColours({ colour }: DocxDocument): DocumentColours {
  const { deep, bar, wash, accent } = documentColours(colour);
  const bare = (one: string): string => one.slice(1).toUpperCase();
  return { deep: bare(deep), bar: bare(bar), wash: bare(wash), accent: bare(accent) };
}

export async function packDocx(document: DocxDocument, letterhead: Letterhead): Promise<Uint8Array> {
  const numberings: Numberings = [];
  const colours = wordColours(document);
  const { blocks, contentsAfter = 0 } = document;
  const front = document.cover ? coverParts(document, colours) : titleParts(document);
  const contents = contentsParts(document, colours);
  const body = blocks.map((block, rank) => {
    if (block.kind === 'parts') return block.make(colours, numberings);
    if (block.kind === 'profiles') return profileTable(block.items, colours);
    if (block.kind === 'picture') return pictureParts(block.picture, 300);
    if (block.kind === 'map') return mapParts(block);
    return document.contents !== undefined && isChapter(block)
      ? [chapterHeading(block.text, rank, colours, rank < contentsAfter)]
      : partsOf(block, numberings, colours);
  });
  const children = [...front, ...body.toSpliced(contentsAfter, 0, contents).flat()];
  const running = [
    ...runs(letterhead.name, small),
    ...(document.status ? runs(` – ${document.status}`, { ...small, ...stamp }) : []),
  ];
  const footer = (): Footer => footerOf([document.footer, letterhead.footer]);
  const file = new Document({
    title: clean(document.title),
    creator: clean(letterhead.name),
    styles: stylesIn(
      document.lang === 'fr' ? 'fr-FR' : 'en-GB',
      document.cover ? colours.deep : '12232B',
      document.font,
    ),
    numbering: { config: numberings },
    sections: [
      {
        properties: { titlePage: true, page: { margin: { left: margin, right: margin } } },
        headers: {
          first: new Header({ children: letterheadParts(letterhead) }),
          default: new Header({ children: [new Paragraph({ children: running })] }),
        },
        footers: { first: footer(), default: footer() },
        children,
      },
    ],
  });
  return withStableBytes(await Packer.toBuffer(file), document.at, document.files, document.isMarked);
}

function titleParts({ title, subtitle, subtitleLang, centered, meta }: DocxDocument): Part[] {
  const alignment = centered ? 'center' : 'left';
  return [
    paragraph(title, { heading: 'Title', alignment }),
    ...(subtitle
      ? [
          paragraph(
            subtitle,
            { alignment, spacing: { after: 280 } },
            { size: 24, ...inLanguage(subtitleLang) },
          ),
        ]
      : []),
    ...facts(meta),
  ];
}

function coverParts(
  { title, subtitle = '', status = '', meta, contents, coverPicture }: DocxDocument,
  { deep }: DocumentColours,
): Part[] {
  const band = new TableCell({
    shading: { fill: deep },
    margins: { top: 800, bottom: 800, left: 500, right: 500 },
    children: [
      paragraph(title, { heading: 'Title' }, { size: title.length > 90 ? 44 : 60, color: 'FFFFFF' }),
      paragraph(subtitle, {}, { size: 30, color: 'FFFFFF' }),
    ],
  });
  return [
    ...(coverPicture ? pictureParts(coverPicture, 410) : [paragraph('', { spacing: { after: 2200 } })]),
    fixedTable([[band]], [textWidth]),
    paragraph(status, { spacing: { before: 500, after: 300 } }, stamp),
    ...facts(meta),
    ...(contents === undefined ? [paragraph('', { pageBreakBefore: true })] : []),
  ];
}

function isChapter(block: DocxBlock): block is Extract<PdfBlock, { kind: 'heading' }> {
  return block.kind === 'heading' && block.level === 1;
}

function chapterHeading(
  text: string,
  rank: number,
  colours: DocumentColours,
  startsPage: boolean,
): Paragraph {
  return new Paragraph({
    heading: 'Heading1',
    ...(startsPage && { pageBreakBefore: true }),
    spacing: { before: 480, after: 160 },
    border: { bottom: { style: 'single', size: 8, color: colours.bar, space: 4 } },
    children: [new Bookmark({ id: `chapter${rank}`, children: runs(text) })],
  });
}

/** Each line links to its heading. It has no page number, which Word would leave blank until the reader updates it. */
function contentsParts(
  { contents, cover = false, blocks, contentsAfter }: DocxDocument,
  { deep }: DocumentColours,
): Paragraph[] {
  if (contents === undefined) return [];
  const line = (text: string, rank: number): Paragraph => {
    const link = new InternalHyperlink({ anchor: `chapter${rank}`, children: runs(text) });
    return new Paragraph({ children: [link] });
  };
  return [
    paragraph(
      contents,
      { pageBreakBefore: cover || Boolean(contentsAfter) },
      { size: 27, bold: true, color: deep },
    ),
    ...blocks.flatMap((block, rank) => (isChapter(block) ? line(block.text, rank) : [])),
  ];
}

function stylesIn(language: string, color: string, font = 'Times New Roman'): IStylesOptions {
  const heading = (size: number): { run: IRunOptions; paragraph: IParagraphOptions } => ({
    run: { size, bold: true, color },
    paragraph: { keepNext: true, spacing: { before: 240, after: 120 } },
  });
  return {
    default: {
      document: {
        run: { font, size: 22, language: { value: language } },
        paragraph: { spacing: { after: 120 } },
      },
      title: heading(36),
      heading1: heading(27),
      heading2: heading(23),
      heading3: heading(22),
    },
  };
}

/** XML refuses control characters. */
function clean(text: string): string {
  return settable(text, new Set());
}

function runs(text: string, look: IRunOptions = {}): TextRun[] {
  return clean(text)
    .split('\n')
    .map((line, rank) => new TextRun({ ...look, text: line, break: Math.min(rank, 1) }));
}

function inLanguage(lang: Lang | undefined): IRunOptions {
  return lang ? { language: { value: lang === 'fr' ? 'fr-FR' : 'en-GB' } } : {};
}

export function paragraph(text: string, options: IParagraphOptions = {}, look: IRunOptions = {}): Paragraph {
  return new Paragraph({ ...options, children: runs(text, look) });
}

function footerOf(lines: readonly string[]): Footer {
  const pages = new TextRun({ ...small, children: [PageNumber.CURRENT, ' / ', PageNumber.TOTAL_PAGES] });
  return new Footer({
    children: [
      ...lines.filter(Boolean).map((line) => paragraph(line, tight, small)),
      new Paragraph({ alignment: 'right', children: [pages] }),
    ],
  });
}

function letterheadParts({ logo, above, name, address, contact }: Letterhead): Part[] {
  const names = [
    ...(above ? [paragraph(above, tight, { size: 19 })] : []),
    paragraph(name, tight, { bold: true, size: 28 }),
  ];
  const details = paragraph([address, contact].filter(Boolean).join('\n'), { alignment: 'right' }, small);
  const cells = [names, [details]];
  const widths = [textWidth - 2900, 2900];
  if (logo) {
    const { width, height } = logoSize(logo);
    const image = new ImageRun({
      type: 'png',
      data: logo,
      // From points to pixels.
      transformation: { width: (width * 4) / 3, height: (height * 4) / 3 },
      altText: { name: 'Logo', description: clean(name) },
    });
    const column = Math.round(width * 20) + 300;
    cells.unshift([new Paragraph({ children: [image] })]);
    widths.splice(0, 1, column, textWidth - 2900 - column);
  }
  const rule = { bottom: { style: 'single', size: 4, color: 'CBD6D8' } } as const;
  return [layoutTable([cells], widths, 'center'), new Paragraph({ border: rule })];
}

/** A table without borders, to set texts side by side. */
function layoutTable(
  rows: readonly (readonly Paragraph[][])[],
  widths: readonly number[],
  verticalAlign: ITableCellOptions['verticalAlign'] = 'top',
): Table {
  return fixedTable(
    rows.map((cells) => cells.map((children) => new TableCell({ children, verticalAlign }))),
    widths,
  );
}

function fixedTable(rows: readonly TableCell[][], widths: readonly number[]): Table {
  return new Table({
    borders: TableBorders.NONE,
    columnWidths: widths,
    width: { size: textWidth, type: 'dxa' },
    layout: 'fixed',
    rows: rows.map((children) => new TableRow({ cantSplit: true, children })),
  });
}

const gap = { style: 'single', size: 36, color: 'FFFFFF' } as const;

function figureCards(
  { items }: Extract<PdfBlock, { kind: 'figures' }>,
  { deep, wash }: DocumentColours,
): Part[] {
  if (items.length === 0) return [];
  const columns = items.length === 4 ? 2 : Math.min(3, items.length);
  const size = items.length > 2 && items.some(({ value }) => value.length > 16) ? 26 : 34;
  const cards = items.map(
    ({ value, label, note }) =>
      new TableCell({
        shading: { fill: wash },
        borders: { top: gap, bottom: gap, left: gap, right: gap },
        margins: { top: 140, bottom: 140, left: 180, right: 180 },
        children: [
          paragraph(value, tight, { size, bold: true, color: deep }),
          paragraph(label, tight, { size: 20 }),
          paragraph(note, tight, small),
        ],
      }),
  );
  const rows = Array.from({ length: Math.ceil(cards.length / columns) }, (_, row) =>
    cards.slice(row * columns, (row + 1) * columns),
  );
  return [fixedTable(rows, Array(columns).fill(Math.floor(textWidth / columns))), paragraph('', tight)];
}

const barSteps = 50;
const barStepWidth = 78;

/** A table in which each bar is a shaded cell, so that the labels and values stay editable text. */
function barChart({ caption, bars }: Extract<PdfBlock, { kind: 'chart' }>, colours: DocumentColours): Part[] {
  if (bars.length === 0) return [];
  const cell = (text: string, options: Partial<ITableCellOptions>, isLabel = false): TableCell =>
    new TableCell({
      verticalAlign: 'center',
      borders: { top: gap, bottom: gap },
      margins: text === '' ? { left: 0, right: 0 } : { left: 100, right: 100 },
      ...options,
      children: [
        paragraph(
          text,
          { ...tight, keepNext: bars.length <= 12, alignment: isLabel ? 'right' : 'left' },
          { size: 19, bold: !isLabel },
        ),
      ],
    });
  const lengths = barLengths(bars);
  const rows = bars.map((bar, rank) => {
    const steps = Math.ceil((lengths[rank] ?? 0) * barSteps);
    return [
      cell(bar.label, {}, true),
      ...(steps === 0 ? [] : [cell('', { columnSpan: steps, shading: { fill: colours.bar } })]),
      cell(barText(bar), { columnSpan: barSteps - steps + 1 }),
    ];
  });
  const widths = [2950, ...Array(barSteps).fill(barStepWidth), textWidth - 2950 - barSteps * barStepWidth];
  return [paragraph(caption, { keepNext: true }, { italics: true }), fixedTable(rows, widths), paragraph('')];
}

/** In pixels, within a square of this side. */
function fitted(png: Buffer, side: number): { width: number; height: number } {
  const [width, height] = [png.readUInt32BE(16), png.readUInt32BE(20)];
  const scale = side / Math.max(width, height);
  return { width: width * scale, height: height * scale };
}

function profileTable(profiles: readonly Profile[], { deep }: DocumentColours): Part[] {
  const rows = profiles.map(({ name, logo, initials, badge, detail, text, lang }) => {
    const altText = { name: 'Logo', description: clean(name) };
    const picture = logo
      ? [new ImageRun({ type: 'png', data: logo, transformation: fitted(logo, 56), altText })]
      : runs(initials, { size: 36, bold: true, color: deep });
    const title = [...runs(name, { bold: true }), ...runs(badge && ` (${badge})`, small)];
    return [
      [new Paragraph({ alignment: 'center', children: picture })],
      [
        new Paragraph({ ...tight, children: title }),
        paragraph(detail, tight, small),
        paragraph(text, {}, { size: 19, ...inLanguage(lang) }),
      ],
    ];
  });
  return [layoutTable(rows, [1300, textWidth - 1300], 'center')];
}

/** As wide as the text, unless it would be higher than `heightMax` pixels. */
function pictureParts({ jpeg, width, height, alt, credit }: Picture, heightMax: number): Paragraph[] {
  const scale = Math.min(textWidth / 15 / width, heightMax / height);
  const image = new ImageRun({
    type: 'jpg',
    data: jpeg,
    transformation: { width: width * scale, height: height * scale },
    altText: { name: 'Photo', description: clean(alt) },
  });
  return [
    new Paragraph({ keepNext: true, children: [image] }),
    ...(credit ? [paragraph(credit, {}, small)] : []),
  ];
}

function mapParts({ svg, png, alt, credit, places }: Extract<ImageBlock, { kind: 'map' }>): Part[] {
  const image = new ImageRun({
    type: 'svg',
    data: Buffer.from(svg),
    fallback: { type: 'png', data: png },
    transformation: fitted(png, 520),
    altText: { name: 'Map', description: clean(alt) },
  });
  return [
    new Paragraph({ ...tight, keepNext: true, children: [image] }),
    paragraph(credit, {}, small),
    ...facts(places.map(({ label, text }) => ({ label, value: text }))),
  ];
}

function facts(rows: readonly PdfFact[]): Paragraph[] {
  return rows.map(
    ({ label, value }) =>
      new Paragraph({
        indent: { left: 2800, hanging: 2800 },
        tabStops: [{ type: 'left', position: 2800 }],
        spacing: { after: 60 },
        children: [...runs(label, { color: small.color }), new TextRun('\t'), ...runs(value)],
      }),
  );
}

function partsOf(block: PdfBlock, numberings: Numberings, colours: DocumentColours): Part[] {
  switch (block.kind) {
    case 'heading':
      return [
        paragraph(block.text, { heading: headings[block.level - 1] ?? 'Heading3' }, inLanguage(block.lang)),
      ];
    case 'paragraph':
      return block.text
        .split(/\n{2,}/)
        .map((text) =>
          paragraph(text, {}, { ...(block.muted && { ...small, size: 19 }), ...inLanguage(block.lang) }),
        );
    case 'figures':
      return figureCards(block, colours);
    case 'chart':
      return barChart(block, colours);
    case 'note':
      return [
        paragraph(
          block.text,
          { shading: { fill: colours.wash }, spacing: { before: 160, after: 160 } },
          { size: 19 },
        ),
      ];
    case 'markdown':
      return markdownTree(block.text, block.reading).flatMap((node) =>
        markdownParts(
          block.under && node.kind === 'heading' ? { ...node, level: 2 } : node,
          numberings,
          -1,
          block.lang,
        ),
      );
    case 'list':
      return block.items.map((item) => paragraph(item, { bullet: { level: 0 } }));
    case 'facts':
      return facts(block.rows);
    case 'quote': {
      const text = block.by === undefined ? block.text : `${block.text}\n— ${block.by}`;
      return [paragraph(text, { indent: { left: 400 } }, { italics: true })];
    }
    case 'hash':
      return [paragraph(`${block.label}\n${block.value}`, {}, small)];
    case 'table':
      return [
        ...(block.caption ? [paragraph(block.caption, { keepNext: true }, { italics: true })] : []),
        dataTable(block, colours),
        paragraph(''),
      ];
    case 'signatures': {
      const cells = block.signers.map(({ capacity, name }) => [
        paragraph(`${capacity}\n${name}`, { alignment: 'center', spacing: { after: 1200 } }),
      ]);
      const columns = cells.length < 2 ? [[paragraph('')], ...cells] : cells;
      const widths = columns.map(() => Math.floor(textWidth / columns.length));
      return [
        paragraph(block.text, { keepNext: true, spacing: { before: 240, after: 160 } }),
        layoutTable([columns], widths),
      ];
    }
  }
}

function dataTable({ head, rows }: Extract<PdfBlock, { kind: 'table' }>, { wash }: DocumentColours): Table {
  const weights = head.map((title, column) =>
    columnWeight(
      title,
      rows.map((cells) => cells[column] ?? ''),
    ),
  );
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  const row = (cells: readonly string[], isHead: boolean): TableRow =>
    new TableRow({
      ...(isHead && { tableHeader: true }),
      children: head.map(
        (_, column) =>
          new TableCell({
            ...(isHead && { shading: { fill: wash } }),
            children: [paragraph(cells[column] ?? '', tight, { size: 19, bold: isHead })],
          }),
      ),
    });
  return new Table({
    width: { size: textWidth, type: 'dxa' },
    layout: 'fixed',
    columnWidths: weights.map((weight) => Math.floor((textWidth * weight) / total)),
    margins: { top: 50, bottom: 50, left: 90, right: 90 },
    rows: [row(head, true), ...rows.map((cells) => row(cells, false))],
  });
}

/** `level` is that of the enclosing list, -1 outside one. `marker` starts a list item. */
export function markdownParts(
  node: DocxNode,
  numberings: Numberings,
  level: number,
  lang: Lang | undefined,
  marker: IParagraphOptions = { indent: { left: 720 * (level + 1) } },
): Paragraph[] {
  if (node.kind !== 'list') {
    const options = node.kind === 'heading' ? { heading: headings[node.level] ?? 'Heading3' } : marker;
    return [new Paragraph({ ...options, children: node.runs.flatMap((run) => markdownRuns(run, lang)) })];
  }
  const inner = Math.min(level + 1, 8);
  const reference = `list-${numberings.length}`;
  const numbered = node.isNested ? inner : 0;
  if (node.start !== null) {
    const style = { paragraph: { indent: { left: 720 * (inner + 1), hanging: 360 } } };
    numberings.push({
      reference,
      levels: Array.from({ length: numbered + 1 }, (_, rank) => ({
        level: rank,
        format: 'decimal',
        text: `%${rank + 1}.`,
        start: node.start ?? 1,
        style,
      })),
    });
  }
  const first =
    node.start === null ? { bullet: { level: inner } } : { numbering: { reference, level: numbered } };
  return node.items.flatMap((item) =>
    item.flatMap((child, rank) =>
      markdownParts(child, numberings, inner, lang, rank === 0 ? first : undefined),
    ),
  );
}

export function markdownRuns(
  { text, bold, italic, link }: MarkdownRun,
  lang: Lang | undefined,
  base: IRunOptions = {},
): (TextRun | ExternalHyperlink)[] {
  const look = { ...base, ...(bold && { bold }), ...(italic && { italics: true }), ...inLanguage(lang) };
  if (link === null) return runs(text, look);
  return [new ExternalHyperlink({ link, children: runs(text, { ...look, style: 'Hyperlink' }) })];
}
