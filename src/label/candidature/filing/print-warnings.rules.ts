// What in an answer would not print as its writer meant. None of it prevents filing.
import type { RichAnswer } from '../../model/rich-answer.rules.ts';
import { embedsOf, type WrittenText } from '../dossier/answers/rules.ts';

export interface PrintWarning {
  readonly code:
    | 'IMAGE_MISSING'
    | 'IMAGE_UNDESCRIBED'
    | 'BLOCK_EMPTY'
    | 'SIGNS_UNPRINTABLE'
    | 'TABLE_FLATTENED';
  /** The caption, or the words around the fault. */
  readonly text: string;
  /** The id of an empty block. */
  readonly block?: string;
}

const tabbedCells = /[\p{L}\d]{2}\t+\S/u;

/** `lost` has the words of which the PDF would leave out a character. */
export function printWarnings(
  answer: WrittenText & { readonly rich?: RichAnswer },
  lost: ReadonlySet<string>,
): PrintWarning[] {
  const { text, rich } = answer;
  const around = (code: PrintWarning['code'], at: number): PrintWarning[] => {
    const start = Math.max(at - 20, text.lastIndexOf('\n', at) + 1);
    const [words = ''] = text.slice(start, at + 30).split('\n');
    return at < 0 ? [] : [{ code, text: words.replace(/\p{Cc}/gu, ' ').toWellFormed() }];
  };
  const ofEmbeds = embedsOf(answer).flatMap(({ kind, id, label }): PrintWarning[] => {
    if (!rich?.[kind === 'image' ? 'images' : 'blocks'].some((one) => one.id === id))
      return [
        kind === 'image'
          ? { code: 'IMAGE_MISSING', text: label }
          : { code: 'BLOCK_EMPTY', text: label, block: id },
      ];
    return kind === 'image' && label === '' ? [{ code: 'IMAGE_UNDESCRIBED', text: '' }] : [];
  });
  const distinct = new Map(ofEmbeds.map((one) => [one.code + (one.block ?? one.text), one]));
  const lostHere = [...new Set(text.split(/\s+/))].filter((word) => lost.has(word)).map(withoutMarkup);
  return [
    ...distinct.values(),
    ...(lostHere.length > 0
      ? [{ code: 'SIGNS_UNPRINTABLE', text: lostHere.join(' ').slice(0, 300).toWellFormed() } as const]
      : []),
    ...around('TABLE_FLATTENED', text.search(tabbedCells)),
  ];
}

/** A word as the editor shows it. Its emphasis or its link may start or end in another word. */
function withoutMarkup(word: string): string {
  return word.replace(/\]\(\S*\)|[*[\\]/g, '');
}

/** The texts anywhere in a record. */
export function textsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null
    ? [...new Set(Object.values(value).flatMap(textsIn))]
    : [];
}
