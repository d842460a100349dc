// Paragraphs, lists and links in a word processor's file.
import {
  ExternalHyperlink,
  type INumberingOptions,
  type IParagraphOptions,
  type IRunOptions,
  Paragraph,
  type Table,
  TextRun,
} from 'docx';
import type { Lang } from '../base/i18n.ts';
import type { MarkdownNode, MarkdownRun } from '../formats/markdown-tree.ts';
import type { DesignedDocument } from './designed-document.ts';
import type { DocumentColours } from './document-colours.ts';
import type { PdfFact } from './pdf-document.ts';
import { settable } from './pdf-text.ts';

export type DocxPart = Paragraph | Table;

/** What the parts of one file share. Its colours have no `#`. */
export interface Writer extends Pick<DesignedDocument, 'lang' | 'images'>, DocumentColours {
  /** One entry for each numbered list, so that each starts at its own number. */
  readonly numberings: INumberingOptions['config'][number][];
}

// In twentieths of a point, on A4.
export const margin = 1360;
export const textWidth = 11_906 - 2 * margin;
export const headings = ['Heading1', 'Heading2', 'Heading3', 'Heading4'] as const;
export const small = { size: 17, color: '41545D' } as const;
export const tight = { spacing: { after: 0 } } as const;

/** XML refuses control characters. */
export function clean(text: string): string {
  return settable(text, new Set());
}

export function runs(text: string, look: IRunOptions = {}): TextRun[] {
  return clean(text)
    .split('\n')
    .map((line, rank) => new TextRun({ ...look, text: line, break: Math.min(rank, 1) }));
}

export function inLanguage(lang: Lang | undefined): IRunOptions {
  return lang ? { language: { value: lang === 'fr' ? 'fr-FR' : 'en-GB' } } : {};
}

export function paragraph(text: string, options: IParagraphOptions = {}, look: IRunOptions = {}): Paragraph {
  return new Paragraph({ ...options, children: runs(text, look) });
}

export function facts(rows: readonly PdfFact[]): Paragraph[] {
  return rows.map(({ label, value }) =>
    label === ''
      ? paragraph(value, { spacing: { after: 60 } }, small)
      : new Paragraph({
          indent: { left: 2800, hanging: 2800 },
          tabStops: [{ type: 'left', position: 2800 }],
          spacing: { after: 60 },
          children: [...runs(label, { color: small.color }), new TextRun('\t'), ...runs(value)],
        }),
  );
}

/** A text's headings come below the level `under`. */
export function markdownParts(node: MarkdownNode, under: number, writer: Writer, lang?: Lang): Paragraph[] {
  if (node.kind === 'list') return listParts(node, 0, writer, lang);
  const options = node.kind === 'heading' ? { heading: headings[under + node.level - 1] ?? 'Heading4' } : {};
  const plain = (run: MarkdownRun): MarkdownRun => (node.kind === 'heading' ? { ...run, bold: false } : run);
  return [
    new Paragraph({ ...options, children: node.runs.flatMap((run) => markdownRuns(plain(run), lang)) }),
  ];
}

/** A heading inside a list is set in bold, since it would read as a new section. */
function listParts(
  list: Extract<MarkdownNode, { kind: 'list' }>,
  level: number,
  writer: Writer,
  lang?: Lang,
): Paragraph[] {
  const { start } = list;
  const reference = `list-${writer.numberings.length}`;
  const indent = { left: 720 * (level + 1) };
  if (start !== null) {
    const style = { paragraph: { indent: { ...indent, hanging: 360 } } };
    const levels = Array.from(
      { length: level + 1 },
      (_, rank) => ({ level: rank, format: 'decimal', text: `%${rank + 1}.`, start, style }) as const,
    );
    writer.numberings.push({ reference, levels });
  }
  const marker = start === null ? { bullet: { level } } : { numbering: { reference, level } };
  return list.items.flatMap((item) =>
    item.flatMap((node, rank) => {
      if (node.kind === 'list') return listParts(node, Math.min(level + 1, 8), writer, lang);
      const children = node.runs.flatMap((run) =>
        markdownRuns({ ...run, bold: run.bold || node.kind === 'heading' }, lang),
      );
      return new Paragraph({ ...(rank === 0 ? marker : { indent }), children });
    }),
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
