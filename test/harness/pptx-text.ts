import { strFromU8, unzipSync } from 'fflate';
import { parse } from 'node-html-parser';

/** The XML parts of a PPTX by name, with those of its charts' workbooks. */
export function pptxParts(file: Uint8Array): [string, string][] {
  return Object.entries(unzipSync(file)).flatMap(([name, bytes]): [string, string][] => {
    if (name.endsWith('.xlsx')) return pptxParts(bytes).map(([inner, xml]) => [`${name}/${inner}`, xml]);
    return /\.(xml|rels)$/.test(name) ? [[name, strFromU8(bytes)]] : [];
  });
}

/** The words of the parts with such a name: by default slides, notes, charts and workbooks. */
export function pptxText(file: Uint8Array, names = /./): string {
  return pptxParts(file)
    .filter(([name]) => names.test(name))
    .flatMap(([, xml]) => xml.match(/(?<=<(?:a:t|c:v|t)>)[^<]+/g) ?? [])
    .map((text) => parse(text).text)
    .join('\n');
}
