// Each part of an act or of a designed document, in a word processor's file.
import { Paragraph } from 'docx';
import { markdownTree } from '../formats/markdown-tree.ts';
import type { DocumentPart, NoteGroup, Story } from './designed-document.ts';
import { blockParts, rowParts, titleParts } from './docx-blocks.ts';
import { boundaryStyle, type DocxMark } from './docx-marks.ts';
import { pictureParts, pictureRowParts } from './docx-pictures.ts';
import { layoutTable, writtenTable } from './docx-tables.ts';
import {
  type DocxPart,
  facts,
  headings,
  inLanguage,
  markdownParts,
  markdownRuns,
  paragraph,
  runs,
  small,
  textWidth,
  type Writer,
} from './docx-text.ts';
import type { PdfBlock } from './pdf-document.ts';
import type { LaidOutPart } from './rich-text-blocks.ts';

export function boundary(mark: DocxMark): Paragraph {
  return new Paragraph({ style: boundaryStyle(mark) });
}

function storyParts({ title, titleLang, paragraphs, lang, picture }: Story): Paragraph[] {
  return [
    ...(title ? [paragraph(title, { heading: 'Heading2' }, inLanguage(titleLang))] : []),
    ...(picture ? pictureParts(picture, picture.credit, 300) : []),
    ...paragraphs.map((text) => paragraph(text, {}, inLanguage(lang))),
  ];
}

function noteParts({ notes, shared }: NoteGroup): Paragraph[] {
  const lines = notes.map(({ number, label, text }) => {
    const children = [
      ...runs(`[${number}] ${label && `${label}. `}`, { ...small, bold: true }),
      ...runs(text, small),
    ];
    return new Paragraph({ spacing: { after: 60 }, children });
  });
  return shared ? [...lines, paragraph(shared, {}, small)] : lines;
}

function signatureParts({ text, signers }: Extract<PdfBlock, { kind: 'signatures' }>): DocxPart[] {
  const cells = signers.map(({ capacity, name }) => [
    paragraph(`${capacity}\n${name}`, { alignment: 'center', spacing: { after: 1200 } }),
  ]);
  const columns = cells.length < 2 ? [[paragraph('')], ...cells] : cells;
  return [
    paragraph(text, { keepNext: true, spacing: { before: 240, after: 160 } }),
    layoutTable([columns], Array(columns.length).fill(textWidth / columns.length), () => ({})),
  ];
}

/** `mark` is the one that starts at this part. */
export function docxParts(part: LaidOutPart, writer: Writer, mark: DocxMark | null = null): DocxPart[] {
  switch (part.kind) {
    case 'block':
      return [
        ...titleParts(part.block.title, writer),
        ...(mark?.kind === 'title' ? [boundary({ ...mark, kind: 'data' })] : []),
        ...blockParts(part, writer),
      ];
    case 'row':
      return rowParts(part.parts, writer);
    case 'panels':
      return part.panels.flat().flatMap((one) => docxParts(one, writer));
    case 'writtenTable':
      return [...titleParts(part.caption, writer), writtenTable(part, writer), paragraph('')];
    case 'writtenPicture':
      return pictureParts(part.picture, part.caption, part.picture.width < part.picture.height ? 435 : 360);
    case 'pictureRow':
      return pictureRowParts(part);
    case 'stories':
      return part.items.flatMap(storyParts);
    case 'notes':
      return part.groups.flatMap(noteParts);
    case 'contact':
      return [
        paragraph(part.title, { heading: 'Heading1' }),
        paragraph([part.name, ...part.address].join('\n')),
        ...part.lines.map(
          (line) =>
            new Paragraph({ children: markdownRuns({ ...line, bold: false, italic: false }, undefined) }),
        ),
      ];
    case 'signatures':
      return signatureParts(part);
    default:
      return textParts(part, writer);
  }
}

type TextPart = Extract<DocumentPart, { kind: 'list' | 'facts' | 'hash' } | { text: string }>;

function textParts(part: Exclude<TextPart, { kind: 'signatures' }>, writer: Writer): Paragraph[] {
  switch (part.kind) {
    case 'heading':
      return [
        paragraph(part.text, { heading: headings[part.level - 1] ?? 'Heading3' }, inLanguage(part.lang)),
      ];
    case 'lead':
    case 'paragraph': {
      const look = part.kind === 'lead' ? { size: 24 } : part.muted && { ...small, size: 19 };
      return part.text
        .split(/\n{2,}/)
        .map((text) => paragraph(text, {}, { ...look, ...inLanguage(part.lang) }));
    }
    case 'note':
      return [
        paragraph(
          part.text,
          { shading: { fill: writer.wash }, spacing: { before: 160, after: 160 } },
          { size: 19 },
        ),
      ];
    case 'markdown':
      return markdownTree(part.text, part.reading).flatMap((node) =>
        markdownParts(node, part.under ?? 1, writer, part.lang),
      );
    case 'writtenText':
      return markdownTree(part.text, part.reading).flatMap((node) => markdownParts(node, 2, writer));
    case 'foreword':
      return [
        ...textParts({ ...part, kind: 'markdown' }, writer),
        ...(part.by ? textParts({ kind: 'quote', text: part.by }, writer) : []),
      ];
    case 'list':
      return part.items.map((item) => paragraph(item, { bullet: { level: 0 } }));
    case 'facts':
      return facts(part.rows);
    case 'quote': {
      const text = part.by === undefined ? part.text : `${part.text}\n— ${part.by}`;
      return [paragraph(text, { indent: { left: 400 } }, { italics: true })];
    }
    case 'hash':
      return [paragraph(`${part.label}\n${part.value}`, {}, small)];
  }
}
