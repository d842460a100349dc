// A script of its own, fetched when somebody imports a DOCX.
import { strFromU8, unzipSync, zipSync } from 'fflate';
import mammoth from 'mammoth';
import type { Converted } from './docx.ts';
import type { PasteNote } from './messages.ts';
import { PasteRefused, refuseIf } from './paste-limits.ts';

const xmlBytesMax = 10_000_000;
const unpackedBytesMax = 60_000_000;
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

function leftOut(parts: Readonly<Record<string, Uint8Array>>): PasteNote[] {
  const xml = strFromU8(parts['word/document.xml'] ?? new Uint8Array());
  const signs: [PasteNote, RegExp][] = [
    ['objects', /<(?:c:chart|wps:wsp|dgm:relIds|m:oMath|w:object)\b/],
    ['comments', /<w:commentReference\b/],
  ];
  return signs.filter(([, sign]) => sign.test(xml)).map(([note]) => note);
}

async function convert(file: File): Promise<Converted> {
  try {
    const parts = unpack(new Uint8Array(await file.arrayBuffer()));
    // mammoth would unpack the original without any limit.
    const arrayBuffer = zipSync(parts, { level: 0 }).buffer as ArrayBuffer;
    const { value, messages } = await mammoth.convertToHtml(
      { arrayBuffer },
      { styleMap, includeEmbeddedStyleMap: false },
    );
    const notes = leftOut(parts);
    if (messages.some(({ type }) => type === 'error')) notes.push('linkedPictures');
    // Each footnote ends with a link back to its number.
    return { html: value.replace(/<a href="#(?:foot|end)note-ref-\d+">↑<\/a>/g, ''), notes };
  } catch (error) {
    return { refusal: error instanceof PasteRefused ? error.reason : 'notDocx' };
  }
}

addEventListener('message', async ({ data }: MessageEvent<File>) => postMessage(await convert(data)));
