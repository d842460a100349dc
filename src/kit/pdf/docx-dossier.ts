// A dossier's own blocks in a word processor's file.

import { ImageRun, Paragraph, Table, TableCell, TableRow } from 'docx';
import type { MarkdownNode } from '../formats/markdown-tree.ts';
import { markdownTree } from '../formats/markdown-tree.ts';
import type { Picture } from './brochure.ts';
import { compactBlock, drawingCards, drawnBlock, isDrawing, notedCaption } from './docx-drawings.ts';
import {
  type DocxBlock,
  type DocxNode,
  markdownParts,
  markdownRuns,
  packDocx,
  paragraph,
  small,
  textWidth,
} from './docx-layout.ts';
import { boundaryStyle, type DocxMark, type MarkKind, markAt } from './docx-marks.ts';
import { pictureRowParts } from './docx-picture-row.ts';
import {
  type DataBlock,
  type DataContent,
  type Dossier,
  type DossierBlock,
  pictureFileName,
  pictureFiles,
  type WrittenCell,
  type WrittenTable,
} from './dossier.ts';
import type { Letterhead } from './pdf-document.ts';
import { settable } from './pdf-text.ts';
import { laidOut } from './rich-text-blocks.ts';

export function packDossier(dossier: Dossier, letterhead: Letterhead): Promise<Uint8Array> {
  const first = firstPageBlocks(dossier);
  const all = [...dossier.opening, ...dossier.blocks];
  const body = laidOut(all).flatMap((block, rank) => markedBlocks(block, markAt(all, rank)));
  const [blocks, contentsAfter] = [[...first, ...body], first.length];
  const subtitle = `${dossier.subtitle}\n${dossier.coverText}`;
  return packDocx(
    {
      ...dossier,
      subtitle,
      blocks,
      contentsAfter,
      font: 'Calibri',
      files: pictureFiles(dossier),
      isMarked: true,
    },
    letterhead,
  );
}

function firstPageBlocks({ firstPage }: Dossier): DocxBlock[] {
  if (!firstPage) return [];
  const { title, lead, summary, blocks } = firstPage;
  const drawings = blocks.filter(isDrawing);
  return [
    ...markedBlocks({ kind: 'heading', level: 1, text: title }, { kind: 'generated', key: '' }),
    { kind: 'paragraph', text: lead, muted: true },
    { kind: 'paragraph', ...summary },
    ...blocks.flatMap((block) => {
      if (!isDrawing(block)) return docxBlocks(block, compactBlock(block.content));
      return block === drawings[0] ? drawingCards(drawings) : [];
    }),
  ];
}

function markedBlocks(block: DossierBlock, mark: DocxMark | null): DocxBlock[] {
  const blocks =
    block.kind === 'writtenText'
      ? markdownTree(block.text, block.reading).map(nestedTextBlock)
      : docxBlocks(block);
  if (!mark) return blocks;
  const boundary = (kind: MarkKind): DocxBlock => ({
    kind: 'parts',
    make: () => [new Paragraph({ style: boundaryStyle({ ...mark, kind }) })],
  });
  if (block.kind === 'data') blocks.splice(titleBlocks(block.title).length, 0, boundary('data'));
  return [boundary(mark.kind), ...blocks];
}

/** A list keeps its levels. A heading inside it is set in bold, since it would read as a new section. */
function nestedTextBlock(node: MarkdownNode): DocxBlock {
  if (node.kind !== 'list') return textBlock(node);
  const inList = (one: MarkdownNode): DocxNode => {
    if (one.kind === 'list')
      return { ...one, isNested: true, items: one.items.map((item) => item.map(inList)) };
    return {
      kind: 'paragraph',
      runs: one.runs.map((run) => ({ ...run, bold: run.bold || one.kind === 'heading' })),
    };
  };
  return textBlock(inList(node));
}

function docxBlocks(block: DossierBlock, compact: DocxBlock | null = null): DocxBlock[] {
  switch (block.kind) {
    case 'writtenText':
      return markdownTree(block.text, block.reading).map(textBlock);
    case 'writtenTable':
      return [
        ...titleBlocks(block.caption),
        { kind: 'parts', make: ({ deep }) => [writtenTable(block, deep), paragraph('')] },
      ];
    case 'writtenPicture':
      return [
        pictureBlock({ ...block.picture, jpeg: Buffer.from(pictureFileName(block.picture)) }, block.caption),
      ];
    case 'pictureRow':
      return [{ kind: 'parts', make: () => pictureRowParts(block) }];
    case 'data':
      return [
        ...titleBlocks(block.title),
        ...captionBlocks(block),
        ...(compact ? [compact] : contentBlocks(block.content)),
        { kind: 'paragraph', text: block.source, muted: true },
      ];
    case 'numberedNotes':
      return block.notes.map((note, rank) => ({
        kind: 'paragraph',
        text: `[${rank + 1}] ${note}`,
        muted: true,
      }));
    case 'chart':
      return [...titleBlocks(block.caption), { ...block, caption: '' }];
    default:
      return [block];
  }
}

function titleBlocks(title: string | undefined): DocxBlock[] {
  if (!title) return [];
  const options = { keepNext: true, spacing: { before: 240, after: 100 } };
  return [{ kind: 'parts', make: ({ deep }) => [paragraph(title, options, { bold: true, color: deep })] }];
}

function captionBlocks(block: DataBlock): DocxBlock[] {
  const text = notedCaption(block);
  return text === '' ? [] : [{ kind: 'parts', make: () => [paragraph(text, { keepNext: true }, small)] }];
}

function textBlock(node: MarkdownNode): DocxBlock {
  if (node.kind !== 'heading')
    return { kind: 'parts', make: (_, numberings) => markdownParts(node, numberings, -1, undefined) };
  const text = node.runs.map((run) => run.text).join('');
  const heading = node.level === 1 ? 'Heading3' : 'Heading4';
  return { kind: 'parts', make: () => [paragraph(text, { heading, keepNext: true }, { color: '12232B' })] };
}

function contentBlocks(content: DataContent): DocxBlock[] {
  if (content.kind === 'drawing' && content.picture) return [pictureBlock(content.picture, '', 800)];
  if (content.kind === 'drawing' || content.kind === 'ranking') return [drawnBlock(content)];
  if (content.kind !== 'map') return [content];
  if (content.picture && content.places.length === 0)
    return [pictureBlock(content.picture, content.credit, 800)];
  return [
    ...(content.picture ? [pictureBlock(content.picture, content.credit)] : []),
    { kind: 'chart', caption: '', bars: content.places },
  ];
}

/** Sizes are in pixels, and are those of `dossier.typ`. */
function pictureBlock(
  { jpeg, width, height, alt }: Picture,
  caption: string,
  heightMax = width < height ? 490 : 360,
): DocxBlock {
  const scale = Math.min(1, textWidth / 15 / width, heightMax / height);
  const image = new ImageRun({
    type: 'jpg',
    data: jpeg,
    transformation: { width: width * scale, height: height * scale },
    altText: { name: 'Image', description: settable(alt, new Set()) },
  });
  return {
    kind: 'parts',
    make: () => [
      new Paragraph({ keepNext: true, alignment: 'center', children: [image] }),
      paragraph(caption, { alignment: 'center' }, small),
    ],
  };
}

const line = { style: 'single', size: 4, color: 'CBD6D8' } as const;
const borders = { top: line, bottom: line, left: line, right: line };

/** Word lists a merged cell again in each row that it covers. */
function writtenTable({ cells, widths, headerRows, fontSize }: WrittenTable, headerColour: string): Table {
  const rows: WrittenCell[][] = [];
  for (const cell of cells)
    for (let y = cell.y; y < cell.y + cell.rowspan; y += 1) rows[y] = [...(rows[y] ?? []), cell];
  const tableCell = (cell: WrittenCell, y: number): TableCell => {
    const isHeader = y < headerRows;
    const look = { size: fontSize * 2, ...(isHeader && { bold: true, color: 'FFFFFF' }) };
    const children = y === cell.y ? cell.runs.flatMap((run) => markdownRuns(run, undefined, look)) : [];
    return new TableCell({
      borders,
      ...(cell.colspan > 1 && { columnSpan: cell.colspan }),
      ...(cell.rowspan > 1 && { verticalMerge: y === cell.y ? 'restart' : 'continue' }),
      ...(isHeader && { shading: { fill: headerColour } }),
      children: [
        new Paragraph({ children, spacing: { after: 0 }, alignment: cell.isNumber ? 'right' : 'left' }),
      ],
    });
  };
  return new Table({
    width: { size: textWidth, type: 'dxa' },
    layout: 'fixed',
    columnWidths: widths.map((share) => Math.floor(textWidth * share)),
    margins: { top: 60, bottom: 60, left: fontSize * 10, right: fontSize * 10 },
    rows: rows.map(
      (row, y) =>
        new TableRow({
          ...(y < headerRows && { tableHeader: true }),
          children: row.sort((a, b) => a.x - b.x).map((cell) => tableCell(cell, y)),
        }),
    ),
  });
}
