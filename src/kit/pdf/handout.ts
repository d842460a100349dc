// A PDF for buyers or the press. It may use the host's fonts, so no issued document is drawn here.
import { sha256 } from '../base/ids.ts';
import { createCache } from '../cache/cache.ts';
import type { DesignedDocument } from './designed-document.ts';
import { handoutText, hasOtherScript, preferredFonts } from './handout-text.ts';
import { type Lettering, printPdf } from './pdf.ts';
import type { Letterhead, PdfDocument } from './pdf-document.ts';

export const handoutLettering: Lettering = {
  settle: handoutText,
  hostFonts: (text) => (hasOtherScript(text) ? preferredFonts(text) : undefined),
};

export async function renderHandout(
  document: PdfDocument | DesignedDocument,
  head: Letterhead,
): Promise<Uint8Array> {
  return (await printPdf(document, head, handoutLettering)).bytes;
}

const blankHead: Letterhead = { logo: null, above: '', name: '', address: '', contact: '', footer: '' };

const trials = createCache<readonly string[]>(500_000, (texts) => 100 + texts.join('').length);

/** These texts as this host can draw them. Those in other scripts are tried in a PDF. */
export async function drawableTexts(texts: readonly string[]): Promise<readonly string[]> {
  const plain = texts.map((text) => handoutText(text));
  const blocks = plain.filter(hasOtherScript).map((text) => ({ kind: 'paragraph', text }) as const);
  if (blocks.length === 0) return plain;
  return trials.get(sha256(JSON.stringify(plain)), '', async () => {
    const trial: PdfDocument = {
      standard: 'ua-1',
      lang: 'en',
      title: 'Trial',
      meta: [],
      blocks,
      footer: '',
      at: new Date(0),
    };
    return plain.map((await printPdf(trial, blankHead, handoutLettering)).settle);
  });
}

/** The items whose text would lose words, for lack of a font. */
export async function withWordsLeftOut<Item extends { readonly text: string }>(
  items: readonly Item[],
): Promise<Item[]> {
  const drawn = await drawableTexts(items.map((one) => one.text));
  const letters = (text = ''): string => text.replace(/\P{L}/gu, '');
  return items.filter((one, rank) => letters(drawn[rank]) !== letters(handoutText(one.text)));
}
