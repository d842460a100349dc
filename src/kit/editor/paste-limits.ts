// Refuses what would freeze the page, before it is parsed or drawn.
import { columnsMax } from '../formats/rich-table.ts';
import type { PasteRefusal } from './messages.ts';

export const charactersMax = 300_000;
export const blocksMax = 10_000;
export const depthMax = 150;
export const picturesMax = 100;
export const docxBytesMax = 40 * 2 ** 20;
const markupMax = 8_000_000;
const withPicturesMax = 80_000_000;
const tagsMax = 200_000;

export class PasteRefused extends Error {
  readonly reason: PasteRefusal;

  constructor(reason: PasteRefusal) {
    super(reason);
    this.reason = reason;
  }
}

export function refuseIf(isRefused: boolean, reason: PasteRefusal): void {
  if (isRefused) throw new PasteRefused(reason);
}

export function checkTable(rows: number, columns: number): void {
  refuseIf(columns > columnsMax || rows * columns > blocksMax, 'tableTooLarge');
}

const needsNoEnd = /^(?:p|li|d[dt]|t[dhr]|[bh]r|wbr|img|col|meta|link|input|option|area|source|.*:.*)$/i;

/** A browser's parser slows down with each element that is left open. */
export function checkMarkup(html: string): void {
  refuseIf(html.length > withPicturesMax, 'tooLarge');
  const markup = html.replace(/;base64,[^"'<>]*/g, '');
  refuseIf(markup.length > markupMax, 'tooLarge');
  let [open, count] = [0, 0];
  for (const [, slash, name = ''] of markup.matchAll(/<(\/?)([a-z][\w:-]*)/gi)) {
    if (!needsNoEnd.test(name)) open = Math.max(0, open + (slash ? -1 : 1));
    count += 1;
    refuseIf(open > 10 * depthMax, 'tooDeep');
    refuseIf(count > tagsMax, 'tooLarge');
  }
}
