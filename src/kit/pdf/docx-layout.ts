import {
  Document,
  ExternalHyperlink,
  Footer,
  Header,
  ImageRun,
  type INumberingOptions,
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
import { type MarkdownNode, type MarkdownRun, markdownTree } from '../formats/markdown-tree.ts';
import { type Letterhead, logoSize, type PdfBlock, type PdfDocument, type PdfFact } from './pdf-document.ts';
import { settable } from './pdf-text.ts';

type Part = Paragraph | Table;
/** One entry for each numbered list, so that each starts at its own number. */
type Numberings = INumberingOptions['config'][number][];

// In twentieths of a point, on A4.
const margin = 1360;
const textWidth = 11_906 - 2 * margin;
const headings = ['Heading1', 'Heading2', 'Heading3'] as const;
const small = { size: 17, color: '41545D' } as const;
const tight = { spacing: { after: 0 } } as const;

export async function packDocx(document: PdfDocument, letterhead: Letterhead | null): Promise<Uint8Array> {
  const numberings: Numberings = [];
  const alignment = document.centered ? 'center' : 'left';
  const children = [
    paragraph(document.title, { heading: 'Title', alignment }),
    ...(document.subtitle
      ? [paragraph(document.subtitle, { alignment, spacing: { after: 280 } }, { size: 24 })]
      : []),
    ...facts(document.meta),
    ...document.blocks.flatMap((block) => partsOf(block, numberings)),
  ];
  const footer = (): Footer => footerOf([document.footer, letterhead?.footer ?? '']);
  const file = new Document({
    title: clean(document.title),
    creator: clean(letterhead?.name ?? ''),
    styles: stylesIn(document.lang === 'fr' ? 'fr-FR' : 'en-GB'),
    numbering: { config: numberings },
    sections: [
      {
        properties: { titlePage: true, page: { margin: { left: margin, right: margin } } },
        headers: {
          first: new Header({ children: letterhead ? letterheadParts(letterhead) : [] }),
          default: new Header({ children: [paragraph(letterhead?.name ?? '', {}, small)] }),
        },
        footers: { first: footer(), default: footer() },
        children,
      },
    ],
  });
  return Packer.toBuffer(file);
}

function stylesIn(language: string): IStylesOptions {
  const heading = (size: number): { run: IRunOptions; paragraph: IParagraphOptions } => ({
    run: { size, bold: true, color: '12232B' },
    paragraph: { keepNext: true, spacing: { before: 240, after: 120 } },
  });
  return {
    default: {
      document: {
        run: { font: 'Times New Roman', size: 22, language: { value: language } },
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

function paragraph(text: string, options: IParagraphOptions = {}, look: IRunOptions = {}): Paragraph {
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
  return new Table({
    borders: TableBorders.NONE,
    columnWidths: widths,
    width: { size: textWidth, type: 'dxa' },
    layout: 'fixed',
    rows: rows.map(
      (cells) =>
        new TableRow({
          cantSplit: true,
          children: cells.map((children) => new TableCell({ children, verticalAlign })),
        }),
    ),
  });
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

function partsOf(block: PdfBlock, numberings: Numberings): Part[] {
  switch (block.kind) {
    case 'heading':
      return [paragraph(block.text, { heading: headings[block.level - 1] ?? 'Heading3' })];
    case 'paragraph':
      return block.text.split(/\n{2,}/).map((text) => paragraph(text));
    case 'note':
      return [
        paragraph(
          block.text,
          { shading: { fill: 'E7EEEE' }, spacing: { before: 160, after: 160 } },
          { size: 19 },
        ),
      ];
    case 'markdown':
      return markdownTree(block.text).flatMap((node) => markdownParts(node, numberings, -1));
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
        paragraph(block.caption, { keepNext: true }, { italics: true }),
        dataTable(block),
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

function dataTable({ head, rows }: Extract<PdfBlock, { kind: 'table' }>): Table {
  const row = (cells: readonly string[], isHead: boolean): TableRow =>
    new TableRow({
      ...(isHead && { tableHeader: true }),
      children: head.map(
        (_, column) =>
          new TableCell({ children: [paragraph(cells[column] ?? '', tight, { size: 19, bold: isHead })] }),
      ),
    });
  return new Table({
    width: { size: textWidth, type: 'dxa' },
    columnWidths: head.map(() => Math.floor(textWidth / head.length)),
    margins: { top: 50, bottom: 50, left: 90, right: 90 },
    rows: [row(head, true), ...rows.map((cells) => row(cells, false))],
  });
}

/** `level` is that of the enclosing list, -1 outside one. `marker` starts a list item. */
function markdownParts(
  node: MarkdownNode,
  numberings: Numberings,
  level: number,
  marker: IParagraphOptions = { indent: { left: 720 * (level + 1) } },
): Paragraph[] {
  if (node.kind !== 'list') {
    const options = node.kind === 'heading' ? { heading: headings[node.level] ?? 'Heading3' } : marker;
    return [new Paragraph({ ...options, children: node.runs.flatMap(markdownRuns) })];
  }
  const inner = Math.min(level + 1, 8);
  const reference = `list-${numberings.length}`;
  if (node.start !== null) {
    const style = { paragraph: { indent: { left: 720 * (inner + 1), hanging: 360 } } };
    numberings.push({
      reference,
      levels: [{ level: 0, format: 'decimal', text: '%1.', start: node.start, style }],
    });
  }
  const first = node.start === null ? { bullet: { level: inner } } : { numbering: { reference, level: 0 } };
  return node.items.flatMap((item) =>
    item.flatMap((child, rank) => markdownParts(child, numberings, inner, rank === 0 ? first : undefined)),
  );
}

function markdownRuns({ text, bold, italic, link }: MarkdownRun): (TextRun | ExternalHyperlink)[] {
  const look = { ...(bold && { bold }), ...(italic && { italics: true }) };
  if (link === null) return runs(text, look);
  return [new ExternalHyperlink({ link, children: runs(text, { ...look, style: 'Hyperlink' }) })];
}
