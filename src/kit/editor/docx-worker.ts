// A script of its own, fetched when somebody imports a DOCX.
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import mammoth from 'mammoth';
import type { Converted } from './docx.ts';
import type { PasteNote } from './messages.ts';
import { PasteRefused, refuseIf } from './paste-limits.ts';

const xmlBytesMax = 10_000_000;
const unpackedBytesMax = 60_000_000;
const mainPart = 'word/document.xml';
const styleMap = ["p[style-name='Title'] => h1:fresh", 'u => u', 'highlight => mark'];

/** No part is given more room than it declares. */
function unpack(bytes: Uint8Array): Record<string, Uint8Array> {
  let total = 0;
  return unzipSync(bytes, {
    filter: ({ name, originalSize }) => {
      total += originalSize;
      refuseIf(total > unpackedBytesMax || (name.endsWith('.xml') && originalSize > xmlBytesMax), 'tooLarge');
      return true;
    },
  });
}

/** LibreOffice may write an exponent or an index as raised or lowered text, which mammoth would put back on the line. */
function withExponents(xml: string): string {
  return xml
    .replace(/<w:position w:val="(?:[4-9]|\d\d)"\/>/g, '<w:vertAlign w:val="superscript"/>')
    .replace(/<w:position w:val="-[1-9]\d?"\/>/g, '<w:vertAlign w:val="subscript"/>');
}

function leftOut(xml: string): PasteNote[] {
  const signs: [PasteNote, RegExp][] = [
    ['objects', /<(?:c:chart|wps:wsp|dgm:relIds|m:oMath|w:object)\b/],
    ['comments', /<w:commentReference\b/],
  ];
  return signs.filter(([, sign]) => sign.test(xml)).map(([note]) => note);
}

async function convert(file: File): Promise<Converted> {
  try {
    const parts = unpack(new Uint8Array(await file.arrayBuffer()));
    const xml = strFromU8(parts[mainPart] ?? new Uint8Array());
    if (xml !== '') parts[mainPart] = strToU8(withExponents(xml));
    // mammoth would unpack the original without any limit.
    const arrayBuffer = zipSync(parts, { level: 0 }).buffer as ArrayBuffer;
    const { value, messages } = await mammoth.convertToHtml(
      { arrayBuffer },
      { styleMap, includeEmbeddedStyleMap: false },
    );
    const notes = leftOut(xml);
    // mammoth starts each list at 1, even one that continues another.
    if (value.split('<ol>').length > 2) notes.push('letters');
    if (messages.some(({ type }) => type === 'error')) notes.push('linkedPictures');
    // Each footnote ends with a link back to its number.
    const html = value.replace(/<a href="#(?:foot|end)note-ref-\d+">↑<\/a>/g, '');
    // Its tabs are the author's.
    return { html: `<pre>${html}</pre>`, notes };
  } catch (error) {
    return { refusal: error instanceof PasteRefused ? error.reason : 'notDocx' };
  }
}

addEventListener('message', async ({ data }: MessageEvent<File>) => postMessage(await convert(data)));
