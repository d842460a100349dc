// What in an answer would not print as its writer meant. None of it prevents filing.
import { richParts } from '#kit/formats/rich-text.ts';
import { printedFontSize } from '#kit/pdf/rich-text-blocks.ts';
import { embedsOf, type WrittenText } from '../dossier/answers/rules.ts';
import type { RichAnswer } from '../model/rich-answer.rules.ts';

export interface PrintWarning {
  readonly code:
    | 'IMAGE_MISSING'
    | 'IMAGE_UNDESCRIBED'
    | 'BLOCK_EMPTY'
    | 'SIGNS_UNPRINTABLE'
    | 'TABLE_FLATTENED'
    | 'TABLE_TOO_WIDE';
  /** The caption, or the words around the fault. */
  readonly text: string;
}

/** Symbol fonts' bullets, hidden breaks, ligatures, emoji, styled letters, and scripts that the PDF's fonts lack. */
const unprintable =
  /[\p{Co}\p{Emoji_Presentation}\ufb00-\ufb06\u{1d400}-\u{1d7ff}]|[^\P{Cc}\t\r\n]|[^\P{L}\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}\p{sc=Hebrew}\p{sc=Common}]/u;
const fontSizeMin = 7;
const tabbedCells = /[\p{L}\d]{2}\t+\S/u;

export function printWarnings(answer: WrittenText & { readonly rich?: RichAnswer }): PrintWarning[] {
  const { text, rich } = answer;
  const around = (code: PrintWarning['code'], pattern: RegExp): PrintWarning[] => {
    const at = text.search(pattern);
    const start = Math.max(at - 20, text.lastIndexOf('\n', at) + 1);
    const [words = ''] = text.slice(start, at + 30).split('\n');
    return at < 0 ? [] : [{ code, text: words.replace(/\p{Cc}/gu, ' ').toWellFormed() }];
  };
  const wideTables = richParts(rich?.text ?? '').flatMap((part): PrintWarning[] =>
    part.kind === 'table' && printedFontSize(part) < fontSizeMin
      ? [{ code: 'TABLE_TOO_WIDE', text: '' }]
      : [],
  );
  const ofEmbeds = embedsOf(answer).flatMap(({ kind, id, label }): PrintWarning[] => {
    if (!rich?.[kind === 'image' ? 'images' : 'blocks'].some((one) => one.id === id))
      return [{ code: kind === 'image' ? 'IMAGE_MISSING' : 'BLOCK_EMPTY', text: label }];
    return kind === 'image' && label === '' ? [{ code: 'IMAGE_UNDESCRIBED', text: '' }] : [];
  });
  return [
    ...ofEmbeds,
    ...wideTables,
    ...around('SIGNS_UNPRINTABLE', unprintable),
    ...around('TABLE_FLATTENED', tabbedCells),
  ];
}

/** The texts anywhere in a record that the PDF cannot print in full. */
export function unprintableTexts(value: unknown): string[] {
  if (typeof value === 'string') return unprintable.test(value) ? [value] : [];
  return typeof value === 'object' && value !== null
    ? [...new Set(Object.values(value).flatMap(unprintableTexts))]
    : [];
}
