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

/** mammoth starts each list at 1. A bookmark carries each first-level item's rank in its list through the conversion. */
function withItemRanks(xml: string): string {
  const counts = new Map<string, number>();
  const parts = xml.split('</w:pPr>');
  const marked = parts.slice(0, -1).map((part) => {
    const list = /<w:ilvl w:val="0"\/><w:numId w:val="([1-9]\d*)"\/>/.exec(part)?.[1];
    if (!list) return `${part}</w:pPr>`;
    const rank = (counts.get(list) ?? 0) + 1;
    counts.set(list, rank);
    return `${part}</w:pPr><w:bookmarkStart w:name="list-item-${rank}"/>`;
  });
  return marked.join('') + parts.at(-1);
}

/** mammoth ends with a list of the notes, each with a link back to its number. They become paragraphs, as in a paste. */
function withNotesAsText(html: string): string {
  const start = html.search(/<ol><li id="(?:foot|end)note-/);
  if (start < 0) return html;
  const notes = html
    .slice(start, -'</ol>'.length)
    .replace(/<a href="#(?:foot|end)note-ref-\d+">↑<\/a>/g, '')
    .split(/<li id="(?:foot|end)note-\d+">(?:<p>)?\s*/)
    .map((note, number) => (number === 0 ? '' : `<p>(note ${number}) ${note}`));
  return html.slice(0, start) + notes.join('');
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
    if (xml !== '') parts[mainPart] = strToU8(withItemRanks(withExponents(xml)));
    // mammoth would unpack the original without any limit.
    const arrayBuffer = zipSync(parts, { level: 0 }).buffer as ArrayBuffer;
    const { value, messages } = await mammoth.convertToHtml(
      { arrayBuffer },
      { styleMap, includeEmbeddedStyleMap: false },
    );
    const notes = leftOut(xml);
    const html = withNotesAsText(value).replace(/<li><a id="list-item-(\d+)"><\/a>/g, '<li value="$1">');
    // A list may also be lettered, or set to start at another number.
    if (html.split('<ol>').length > 2) notes.push('letters');
    if (messages.some(({ type }) => type === 'error')) notes.push('linkedPictures');
    // Its tabs are the author's.
    return { html: `<pre>${html}</pre>`, notes };
  } catch (error) {
    return { refusal: error instanceof PasteRefused ? error.reason : 'notDocx' };
  }
}

addEventListener('message', async ({ data }: MessageEvent<File>) => postMessage(await convert(data)));
