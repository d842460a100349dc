import { renderSVG } from 'uqr';
import type { Said } from '../base/i18n.ts';
import { labelled } from '../blocks/text.ts';
import { type MarkdownNode, markdownTree } from '../formats/markdown-tree.ts';
import { appendedFiles, appendicesData } from './appendices-data.ts';
import type { Setting } from './block-data.ts';
import { partData } from './designed-data.ts';
import { type DesignedDocument, type DocumentPart, isDesigned, pictureFiles } from './designed-document.ts';
import { documentColours } from './document-colours.ts';
import {
  columnWeight,
  type Letterhead,
  logoSize,
  type PdfBlock,
  type PdfDocument,
  type PdfFact,
  type PdfSheet,
} from './pdf-document.ts';
import { PressFell, type PressJob, press } from './pdf-press.ts';
import { breakable, type Care, type SetText, type settable } from './pdf-text.ts';
import { printedText } from './printed-text.ts';
import { laidOut, splitTable } from './rich-text-blocks.ts';
import { linkedPicture } from './written-data.ts';

/** What every template reads. */
export function titleData(
  { lang, title: typed, at }: Pick<PdfDocument, 'lang' | 'title' | 'at'>,
  set: SetText,
): object {
  const title = set(typed, 30).trim() || (/\p{S}/u.test(typed) ? '…' : '');
  if (title === '') throw new Error('a PDF needs a title');
  return {
    lang,
    title,
    running: title.replaceAll('\n', ' ').slice(0, 300).toWellFormed(),
    at: at.toISOString().split(/\D/, 6).map(Number),
  };
}

/** What `pdf-document.typ` or `designed.typ` reads. Long runs get places to break: a line holds about 80 signs, a cell its share of them. */
function pageData(document: PdfDocument | DesignedDocument, head: Letterhead, set: SetText): object {
  const setting = { ...document, set };
  return {
    ...titleData(document, set),
    subtitle: document.subtitle === undefined ? null : set(document.subtitle),
    subtitleLang: document.subtitleLang,
    letterhead: letterheadData(head, set),
    cover: document.cover,
    colour: document.colour,
    colours: documentColours(document.colour),
    status: document.status && set(document.status),
    centered: document.centered,
    logo: document.logo,
    picture: document.picture,
    onePage: document.onePage,
    longSheets: document.longSheets,
    meta: factsData(document.meta, set),
    contents: document.contents === undefined ? null : set(document.contents),
    sheets: document.sheets?.map((sheet) => sheetData(sheet, setting)),
    footer: set(document.footer.slice(0, 300)),
    ...(isDesigned(document)
      ? designedData(document, setting)
      : { blocks: blocksData(document.blocks, setting) }),
  };
}

function designedData(document: DesignedDocument, setting: Setting): object {
  const {
    lang,
    coverText = '',
    coverPicture,
    coverLink,
    contentsDepth = 1,
    opening = [],
    appendices,
  } = document;
  const { set } = setting;
  // A DOCX keeps a typed table whole, since it can be imported again.
  const partsData = (parts: readonly DocumentPart[]): object =>
    blocksData(
      laidOut(parts).flatMap((part): DocumentPart[] =>
        part.kind === 'writtenTable' ? splitTable(part) : [part],
      ),
      setting,
    );
  return {
    coverText: set(coverText),
    coverPicture: coverPicture && linkedPicture(coverPicture, set),
    coverQr: coverLink && qrCode(coverLink),
    contentsDepth,
    meta: document.meta.map(({ label, value }) => set(labelled(label, value, lang), 36)),
    opening: partsData(opening),
    blocks: partsData(document.blocks),
    appendices: appendices && appendicesData(appendices, set),
  };
}

function sheetData(sheet: PdfSheet, setting: Setting): object {
  const { set } = setting;
  return {
    title: set(sheet.title, 30).trim(),
    subtitle: sheet.subtitle === undefined ? null : set(sheet.subtitle),
    subtitleLang: sheet.subtitleLang,
    logo: sheet.logo,
    meta: factsData(sheet.meta, set),
    picture: sheet.picture,
    blocks: blocksData([...sheet.blocks, { kind: 'paragraph', muted: true, text: sheet.footer }], setting, 1),
  };
}

function factsData(rows: readonly PdfFact[], set: SetText): object[] {
  return rows.map((row) => ({ label: set(row.label), value: set(row.value, 40) }));
}

function letterheadData({ logo, name, above, address, contact, footer }: Letterhead, set: SetText): object {
  return {
    name: set(name, 24),
    above: set(above, 30),
    details: set([address, contact].filter(Boolean).join('\n'), 36),
    footer: set(footer),
    logo: logo && { bytes: [...logo], width: logoSize(logo).width },
  };
}

function blocksData(blocks: readonly DocumentPart[], setting: Setting, levelAbove = 0): object[] {
  const { set } = setting;
  let level = levelAbove;
  /** Of the last heading that is not part of a written text. */
  let ownLevel = 2;
  const heading = (typed: string, wanted: number): object[] => {
    const text = set(typed, 30).trim();
    if (text === '') return [];
    level = Math.min(wanted, level + 1);
    return [{ kind: 'heading', level, text }];
  };
  const markdown = (node: MarkdownNode, under: number): object[] => {
    if (node.kind === 'heading')
      return heading(node.runs.map((run) => run.text).join(''), node.level + under);
    if (node.kind === 'list') {
      const items = node.items.map((item) => item.flatMap((child) => markdown(child, under)));
      return [{ kind: 'items', start: node.start, items }];
    }
    return [{ kind: 'runs', runs: node.runs.map((run) => ({ ...run, text: set(run.text) })) }];
  };
  return blocks.flatMap((block): object | object[] => {
    switch (block.kind) {
      case 'heading':
        ownLevel = block.level;
        return heading(block.text, block.level).map((part) => ({ ...part, lang: block.lang }));
      case 'markdown':
        return markdownTree(block.text, block.reading)
          .flatMap((node) => markdown(node, block.under ?? 1))
          .map((part) => ({ ...part, lang: block.lang }));
      case 'writtenText':
        return markdownTree(block.text, block.reading).flatMap((node) =>
          markdown(node, Math.min(2, ownLevel)),
        );
      case 'paragraph':
        return {
          kind: block.muted ? 'muted' : block.kind,
          text: set(block.text),
          lang: block.lang,
          sticky: block.keepWithNext,
        };
      case 'foreword': {
        const parts = markdownTree(block.text).flatMap((node) => markdown(node, 1));
        return { kind: block.kind, lang: block.lang, blocks: parts, by: set(block.by) };
      }
      case 'figures':
        return figuresData(block, set);
      case 'signatures': {
        const signers = block.signers.map((one) => set(`${one.capacity}\n${one.name}`, 24));
        return { kind: block.kind, text: set(block.text), signers };
      }
      case 'list':
        return { kind: block.kind, items: block.items.map((item) => set(item)) };
      case 'facts':
        return { kind: block.kind, rows: factsData(block.rows, set), together: block.together };
      case 'table':
        return tableOf(block, set);
      case 'quote':
        return { kind: block.kind, text: set(block.text), by: block.by === undefined ? null : set(block.by) };
      case 'hash':
        return hashData(block, set);
      case 'note':
        return { kind: block.kind, text: set(block.text) };
      default:
        return partData(block, setting);
    }
  });
}

function qrCode(text: string): string {
  return renderSVG(text, { ecc: 'M', border: 4 });
}

function hashData(block: Extract<PdfBlock, { kind: 'hash' }>, set: SetText): object {
  const qr = block.qr && { kind: 'qr', svg: qrCode(block.value) };
  return { kind: block.kind, label: set(block.label), value: set(block.value, block.qr ? 70 : 90), ...qr };
}

function figuresData(block: Extract<PdfBlock, { kind: 'figures' }>, set: SetText): object[] {
  const items = block.items.map(({ value, label, note }) => ({
    value: set(value, 16),
    label: set(label, 24),
    note: set(note, 28),
  }));
  return items.length === 0 ? [] : [{ kind: block.kind, items }];
}

const number = /^(?:[\s\d.,€%+−–-]*[+−–-])?[\s.,€%]*\d[\s\d.,€%]*$/u;

function tableOf(table: Extract<PdfBlock, { kind: 'table' }>, set: SetText): object {
  if (table.head.length === 0) throw new Error('a table needs a head');
  const limit = table.wordMax ?? Math.max(8, Math.floor(80 / table.head.length));
  const row = (cells: readonly string[]) => table.head.map((_, column) => set(cells[column] ?? '', limit));
  const columns = table.head.map((title, column) => {
    const cells = table.rows.map((each) => each[column] ?? '').filter((cell) => cell !== '');
    if (cells.length > 0 && title.length < 20 && cells.every((cell) => cell.length < 20 && number.test(cell)))
      return null;
    return columnWeight(title, cells);
  });
  return {
    kind: 'table',
    caption: set(table.caption),
    columns,
    head: row(table.head),
    rows: table.rows.map(row),
  };
}

/**
 * A document as an accessible PDF (tagged, titled, in its language) in the standard it asks for, A4. Every text is data:
 * none of it is read as markup. In a text, a line feed breaks the line and two begin a paragraph. Same document, same bytes.
 * A sign that no font here can draw is left out. Heading levels that skip one are drawn one below
 * the last, since the standard refuses the jump.
 * Rejects on an empty title or a table without a head: those are defects of the caller.
 */
export async function renderPdf(
  document: PdfDocument | DesignedDocument,
  head: Letterhead,
): Promise<Uint8Array> {
  const { bytes, unshown } = await printPdf(document, head, { settle: printedText });
  if (![...unshown].some((sign) => /\p{L}/u.test(sign))) return bytes;
  const note = { kind: 'note', text: wordsLeftOut[document.lang] } as const;
  const blocks: readonly DocumentPart[] = document.blocks;
  const end = blocks.at(-1)?.kind === 'contact' ? -1 : blocks.length;
  const noted = Object.assign({ ...document }, { blocks: blocks.toSpliced(end, 0, note) });
  return (await printPdf(noted, head, { settle: printedText })).bytes;
}

const wordsLeftOut: Said = {
  fr: 'Des mots écrits dans un autre alphabet sont remplacés ici par « … ». Le site les conserve en entier.',
  en: 'Some words in another script are replaced here by “…”. The site keeps them in full.',
};

/** How a kind of PDF treats the signs that Totem's own fonts lack. */
export interface Lettering {
  readonly settle: typeof settable;
  /** The host's families to try first for this text. Undefined uses none of the host's fonts. */
  readonly hostFonts?: (text: string) => readonly string[] | undefined;
}

interface PrintedPdf {
  readonly bytes: Uint8Array;
  /** What was done to each text. */
  readonly settle: (text: string) => string;
  readonly unshown: ReadonlySet<string>;
}

export function printPdf(
  document: PdfDocument | DesignedDocument,
  head: Letterhead,
  lettering: Lettering,
): Promise<PrintedPdf> {
  const { standard, at } = document;
  const job = isDesigned(document)
    ? ({
        layout: 'designed',
        files: pictureFiles(document),
        uploads: appendedFiles(document.appendices),
      } as const)
    : ({ layout: 'document' } as const);
  return printTemplate({ ...job, standard }, at, (set) => pageData(document, head, set), lettering);
}

/** `dataOf` gives what the template reads, with every text through `set`. */
export async function printTemplate(
  job: Omit<PressJob, 'data' | 'at'>,
  at: Date,
  dataOf: (set: SetText) => object,
  lettering: Lettering,
): Promise<PrintedPdf> {
  const unshown = new Set<string>();
  let care: Care = 'usual';
  let failures = 0;
  const settle = (text: string): string => lettering.settle(text, unshown, care);
  for (;;) {
    const page = dataOf((text, limit = 60) => breakable(settle(text), limit));
    const plain = JSON.stringify(page);
    const hostFonts = lettering.hostFonts?.(plain);
    // A place to break must not part a Thai or Indic letter from its mark.
    const data = hostFonts ? JSON.stringify({ ...page, hostFonts }).replace(/\u200b(?=\p{M})/gu, '') : plain;
    try {
      const printed = await press({
        ...job,
        data,
        at: Math.floor(at.getTime() / 1000),
        usesHostFonts: !!hostFonts,
      });
      if (printed.ok) return { bytes: printed.bytes, settle, unshown };
      // The compiler names the signs that none of its fonts can draw; each round must name new ones.
      const before = unshown.size;
      for (const sign of undrawn(printed.message, unshown)) unshown.add(sign);
      // One of the host's fonts may be broken, or forbid embedding.
      if (unshown.size === before && hostFonts)
        return printTemplate(job, at, dataOf, { settle: lettering.settle });
      if (unshown.size === before) throw new Error(`the PDF was not made: ${printed.message}`);
    } catch (error) {
      if (!(error instanceof PressFell) || care === 'utmost') throw error;
      // The first failure may be the host's, and an issued document is stored as it comes out.
      failures += 1;
      if (failures > 1) care = 'utmost';
    }
  }
}

/**
 * The signs in « the text `"🚀"` could not be displayed », those already replaced left out.
 * Where a whole cluster is named (a letter under a mark nobody draws), the mark is blamed before the letter.
 */
function undrawn(message: string, known: ReadonlySet<string>): string[] {
  const named = message.matchAll(/the text `\\?"(.+?)\\?"` could not be displayed/gsu);
  return [...named].flatMap(([, text = '']) => {
    const signs = Array.from(
      text.replace(/\\+u\{([0-9a-f]+)\}/g, (_, code) => String.fromCodePoint(Number.parseInt(code, 16))),
    ).filter((sign) => !known.has(sign) && !/[\p{ASCII}]/u.test(sign));
    const besideLetters = signs.filter((sign) => !/[\p{L}\p{N}]/u.test(sign));
    return besideLetters.length > 0 ? besideLetters : signs;
  });
}
