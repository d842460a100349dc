import type { PageHead, PdfDocument } from './pdf-document.ts';

/** The same document as `renderPdf` draws, as a file for Word or LibreOffice. The library is large, so it loads on first use. */
export async function renderDocx(document: PdfDocument, head: PageHead): Promise<Uint8Array> {
  const { packDocx } = await import('./docx-layout.ts');
  return packDocx(document, head === 'legacy' ? null : head);
}
