// What keeps a PDF from opening, as far as its bytes tell without parsing it (ISO 32000-1, sections 7.5.5 and 7.6).

/** An encrypted PDF may still open without a password, so these faults are warnings. */
export type PdfFault = 'pdfCut' | 'pdfEncrypted';

/** Longer than anything that is looked for, so that nothing is missed between two chunks. */
const overlap = 64;

/** A whole file has an end marker after its last object. Reads one chunk at a time. */
export async function readPdfFault(
  chunks: AsyncIterable<Uint8Array>,
): Promise<{ readonly size: number; readonly fault: PdfFault | null }> {
  let [size, tail, isCut, isEncrypted] = [0, '', false, false];
  for await (const chunk of chunks) {
    size += chunk.length;
    const text = tail + Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length).toString('latin1');
    const [object, end] = [text.lastIndexOf(' 0 obj'), text.lastIndexOf('%%EOF')];
    if (object !== end) isCut = object > end;
    isEncrypted ||= /\/Encrypt\s{0,4}(\d{1,10}\s\d{1,5}\sR|<<)/.test(text);
    tail = text.slice(-overlap);
  }
  if (isCut) return { size, fault: 'pdfCut' };
  return { size, fault: isEncrypted ? 'pdfEncrypted' : null };
}
