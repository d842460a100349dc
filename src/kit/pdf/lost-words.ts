// Asks the compiler which words a new dossier cannot print whole.
import { sha256 } from '../base/ids.ts';
import { createCache } from '../cache/cache.ts';
import type { DesignedDocument } from './designed-document.ts';
import { printPdf } from './pdf.ts';
import { printedText } from './printed-text.ts';

/** Words with only French and English letters and punctuation do not need the compiler. */
const needsTrial = (text: string): boolean => /[^\s -~À-ÿŒœ«»‘’“”–—…•°€]/u.test(text);

const trials = createCache<ReadonlySet<string>>(500_000, (words) => 100 + [...words].join('').length);

export function wordsOf(text: string): string[] {
  return text.split(/\s+/);
}

/** The words of these texts that would lose a character. */
export async function lostWords(texts: readonly string[]): Promise<ReadonlySet<string>> {
  const words = [...new Set(texts.filter(needsTrial).flatMap(wordsOf))].filter(needsTrial).sort();
  if (words.length === 0) return new Set();
  return trials.get(sha256(words.join(' ')), '', async () => {
    const trial: DesignedDocument = {
      layout: 'designed',
      standard: 'ua-1',
      lang: 'fr',
      title: 'Trial',
      subtitle: 'Trial',
      meta: [],
      blocks: [{ kind: 'paragraph', text: words.join(' ') }],
      footer: '',
      at: new Date(0),
    };
    const head = { logo: null, above: '', name: 'Trial', address: '', contact: '', footer: '' };
    const { settle } = await printPdf(trial, head, { settle: printedText });
    return new Set(
      words.filter((word) => settle(word) !== printedText(word, new Set()) || /\p{Co}/u.test(word)),
    );
  });
}
