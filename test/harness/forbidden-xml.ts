import { XmlDocument } from 'libxml2-wasm';

/** « Avant », the characters that XML forbids and a database can store, then « Après ». */
export const storableForbidden = 'Avant\ufffe\uffff\u0001\u0008\u001fAprès';

/** The same with a null and two lone surrogates. */
export const forbiddenText = storableForbidden.replace('Après', '\u0000\udc00-\ud800Après');

/** The texts of an XML document, without its markup. Throws if libxml2 finds it ill-formed. */
export function xmlText(document: string | Uint8Array): string {
  using read = XmlDocument.fromBuffer(Buffer.from(document));
  return read.root.content;
}
