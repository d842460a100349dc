// Word files for the import's tests: written from scratch, or Totem's own with a change.
import { Document, Packer, Paragraph } from 'docx';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';

/** A text that starts with `#` or `##` is a heading. */
export function wordFile(...paragraphs: readonly (string | Paragraph)[]): Promise<Buffer> {
  const children = paragraphs.map((one) => {
    if (typeof one !== 'string') return one;
    const [, signs, text = one] = /^(##?) (.*)/.exec(one) ?? [];
    return new Paragraph({ text, ...(signs && { heading: signs === '#' ? 'Heading1' : 'Heading2' }) });
  });
  return Packer.toBuffer(new Document({ sections: [{ children }] }));
}

export function bodyOf(docx: Uint8Array): string {
  return strFromU8(unzipSync(docx)['word/document.xml'] ?? new Uint8Array());
}

/** Fails if the change finds nothing to change. */
export function withBody(docx: Uint8Array, change: (xml: string) => string): Uint8Array {
  const [before, after] = [bodyOf(docx), change(bodyOf(docx))];
  if (before === after) throw new Error('the document did not change');
  return zipSync({ ...unzipSync(docx), 'word/document.xml': strToU8(after) }, { level: 0 });
}
