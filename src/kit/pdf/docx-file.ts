// A word processor's file: its styles, letterhead, title and contents, around its parts.
import {
  Bookmark,
  Document,
  Footer,
  Header,
  ImageRun,
  InternalHyperlink,
  type IParagraphOptions,
  type IRunOptions,
  type IStylesOptions,
  Packer,
  PageNumber,
  Paragraph,
  TextRun,
} from 'docx';
import { type DesignedDocument, isDesigned, pictureFiles } from './designed-document.ts';
import { documentColours } from './document-colours.ts';
import { markAt } from './docx-marks.ts';
import { boundary, docxParts } from './docx-parts.ts';
import { pictureParts } from './docx-pictures.ts';
import { withStableBytes } from './docx-stable.ts';
import { layoutTable, rule } from './docx-tables.ts';
import {
  clean,
  type DocxPart,
  facts,
  inLanguage,
  margin,
  paragraph,
  runs,
  small,
  textWidth,
  tight,
  type Writer,
} from './docx-text.ts';
import { type Letterhead, logoSize, type PdfDocument } from './pdf-document.ts';
import { laidOut } from './rich-text-blocks.ts';

/** An act has none of a designed document's own fields. */
type Source = Omit<PdfDocument, 'blocks'> & Omit<DesignedDocument, 'layout' | 'subtitle'>;

const stamp = { bold: true, allCaps: true, color: 'A8330F' } as const;

export async function packDocx(
  document: PdfDocument | DesignedDocument,
  letterhead: Letterhead,
): Promise<Uint8Array> {
  const { lang, images, status, cover, isImportable }: Source = document;
  const { deep, bar, wash, accent } = documentColours(document.colour);
  const bare = (colour: string): string => colour.slice(1).toUpperCase();
  const writer: Writer = {
    lang,
    images,
    numberings: [],
    deep: bare(deep),
    bar: bare(bar),
    wash: bare(wash),
    accent: bare(accent),
  };
  const hasBand = cover || isDesigned(document);
  const children = [
    ...(hasBand ? bandParts(document, writer) : titleParts(document)),
    ...bodyParts(document, writer),
  ];
  const running = [
    ...runs(letterhead.name, small),
    ...(status ? runs(` – ${status}`, { ...small, ...stamp }) : []),
  ];
  const footer = (): Footer => footerOf([document.footer, letterhead.footer]);
  const file = new Document({
    title: clean(document.title),
    creator: clean(letterhead.name),
    styles: stylesIn(
      lang === 'fr' ? 'fr-FR' : 'en-GB',
      hasBand ? writer.deep : '12232B',
      isDesigned(document) ? 'Calibri' : 'Times New Roman',
    ),
    numbering: { config: writer.numberings },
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
  const files = isDesigned(document) ? pictureFiles(document) : undefined;
  return withStableBytes(await Packer.toBuffer(file), document.at, files, isImportable);
}

function titleParts({ title, subtitle, subtitleLang, centered, meta }: Source): DocxPart[] {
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

/** The title on a band, which with `cover` has a page of its own. */
function bandParts(document: Source, { deep }: Writer): DocxPart[] {
  const { title, subtitle, coverText, coverPicture, coverLink, status, meta, cover } = document;
  const texts = [
    paragraph(title, { heading: 'Title' }, { size: title.length > 90 ? 44 : 60, color: 'FFFFFF' }),
    paragraph([subtitle, coverText].filter(Boolean).join('\n'), {}, { size: 30, color: 'FFFFFF' }),
  ];
  const padding = cover ? 800 : 200;
  const look = { shading: { fill: deep }, margins: { top: padding, bottom: padding, left: 500, right: 500 } };
  return [
    ...(coverPicture ? pictureParts(coverPicture, coverPicture.credit, cover ? 410 : 240) : []),
    ...(cover && !coverPicture ? [paragraph('', { spacing: { after: 2200 } })] : []),
    layoutTable([[texts]], [textWidth], () => look),
    paragraph(status ?? '', cover ? { spacing: { before: 500, after: 300 } } : tight, stamp),
    ...facts(meta),
    ...(coverLink ? [paragraph(coverLink, {}, small)] : []),
    ...(cover
      ? [paragraph('', { pageBreakBefore: true, spacing: { after: 0, line: 20, lineRule: 'exact' } })]
      : []),
  ];
}

/** Each line of the contents links to its heading. It has no page number, which Word would leave blank until the reader updates it. */
function bodyParts(
  { opening = [], blocks, contents, cover, isImportable }: Source,
  writer: Writer,
): DocxPart[] {
  const all = [...opening, ...blocks];
  const lines: Paragraph[] = [];
  const body = laidOut(all).map((part, rank) => {
    const mark = isImportable ? markAt(all, rank) : null;
    const before = mark ? [boundary(mark)] : [];
    if (contents === undefined || part.kind !== 'heading' || part.level > 1)
      return [...before, ...docxParts(part, writer, mark)];
    const anchor = `chapter${rank}`;
    if (cover || rank >= opening.length)
      lines.push(
        new Paragraph({
          spacing: { after: 60 },
          children: [new InternalHyperlink({ anchor, children: runs(part.text) })],
        }),
      );
    const chapter = new Paragraph({
      heading: 'Heading1',
      spacing: { before: rank === 0 ? 120 : 400, after: 160 },
      border: { bottom: { style: 'single', size: 8, color: writer.bar, space: 4 } },
      children: [new Bookmark({ id: anchor, children: runs(part.text, inLanguage(part.lang)) })],
    });
    return [...before, chapter];
  });
  if (contents === undefined) return body.flat();
  const title = paragraph(
    contents,
    { keepNext: true, spacing: { before: 400, after: 120 } },
    { size: 27, bold: true, color: writer.deep },
  );
  return body.toSpliced(opening.length, 0, [title, ...lines]).flat();
}

function stylesIn(language: string, color: string, font: string): IStylesOptions {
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
      heading4: heading(21),
    },
  };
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

function letterheadParts({ logo, above, name, address, contact }: Letterhead): DocxPart[] {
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
  return [layoutTable([cells], widths), new Paragraph({ border: { bottom: rule } })];
}
