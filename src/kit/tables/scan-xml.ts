import { Parser } from 'saxen';
import { unescaped } from '../formats/xml-entities.ts';
import { SheetFault } from './sheet.ts';

/** An attribute by its name as written, or `*:id` for any prefix. Empty when absent. */
export type Attribute = (name: string) => string;

/** Element names come without their prefix. */
export interface XmlListener {
  open(name: string, attribute: Attribute): void;
  close?(name: string): void;
  text?(text: string): void;
}

const depthMax = 200;
/** The parser holds an unfinished tag or text, and scans it again with each piece. */
const tokenLengthMax = 1_000_000;

/** Streams one XML part of a workbook. Entities that a document declares are never expanded. */
export async function scanXml(part: AsyncIterable<Uint8Array>, listener: XmlListener): Promise<void> {
  let [depth, pending] = [0, 0];
  const parser = new Parser()
    .on('openTag', (name, attributes) => {
      depth += 1;
      pending = 0;
      if (depth > depthMax) throw new SheetFault('SHEET_WORKBOOK_DAMAGED');
      listener.open(localName(name), (wanted) => unescaped(attributeOf(attributes(), wanted)));
    })
    .on('closeTag', (name) => {
      depth -= 1;
      listener.close?.(localName(name));
    })
    .on('text', (text) => listener.text?.(unescaped(text)))
    .on('cdata', (text) => listener.text?.(text))
    .on('error', () => {
      throw new SheetFault('SHEET_WORKBOOK_DAMAGED');
    });
  const utf8 = new TextDecoder();
  let rest = '';
  for await (const bytes of part) {
    const piece = utf8.decode(bytes, { stream: true });
    pending += piece.length;
    if (pending > tokenLengthMax) throw new SheetFault('SHEET_CELL_TOO_LONG');
    // Whole tags only: the parser misreads an attribute that holds a `>` and is cut before its closing quote.
    const cut = piece.lastIndexOf('<');
    if (cut >= 0) parser.write(rest + piece.slice(0, cut));
    rest = cut < 0 ? rest + piece : piece.slice(cut);
  }
  parser.write(rest).end();
}

function localName(name: string): string {
  return name.slice(name.indexOf(':') + 1);
}

function attributeOf(attributes: Readonly<Record<string, string>>, name: string): string {
  if (!name.startsWith('*')) return attributes[name] ?? '';
  return Object.entries(attributes).find(([key]) => key.endsWith(name.slice(1)))?.[1] ?? '';
}
