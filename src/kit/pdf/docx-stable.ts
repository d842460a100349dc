// The docx library writes the current time, random link ids and counters that last as long as the process.
import { strFromU8, strToU8, unzipSync, type ZippableFile, zipSync } from 'fflate';
import { withMarks } from './docx-marks.ts';

/** Zip dates are written in local time, so this gives the same bytes in every time zone. */
const entryDate = new Date(2000, 0, 1);

const dates = /(?<=<dcterms:(?:created|modified) [^<>]*>)[^<]+/g;
const linkIds = /(<(?:w:hyperlink|Relationship) [^<>]*?\b(?:r:id|Id)="rId)([\w-]{21})(?=")/g;
const bookmarkIds = /(<w:bookmark(?:Start|End) [^<>]*?\bw:id=")(\d+)/g;
const pictureIds = /(<wp:docPr [^<>]*?\bid=")(\d+)/g;

/** Numbers ids in the order in which they first appear. */
function renumbering(prefix = ''): (match: string, before: string, id: string) => string {
  const numbers = new Map<string, number>();
  return (_, before, id) => {
    if (!numbers.has(id)) numbers.set(id, numbers.size + 1);
    return `${before}${prefix}${numbers.get(id)}`;
  };
}

/**
 * The same file, dated `at`, with bytes that depend on its content alone. A picture that holds only the name of one of `files`
 * gets that file's bytes: the library would compress them, slowly and for no gain.
 */
export function withStableBytes(
  docx: Uint8Array,
  at: Date,
  files?: ReadonlyMap<string, Buffer>,
  isMarked = false,
): Uint8Array {
  const [link, bookmark, picture] = [renumbering('Link'), renumbering(), renumbering()];
  const entries = Object.entries(unzipSync(docx)).map(([name, bytes]): [string, ZippableFile] => {
    const jpeg = name.endsWith('.jpg') && files?.get(strFromU8(bytes.subarray(0, 100)));
    if (jpeg) return [name, [jpeg, { level: 0 }]];
    if (!/\.(xml|rels)$/.test(name)) return [name, bytes];
    const xml = isMarked ? withMarks(name, strFromU8(bytes)) : strFromU8(bytes);
    if (name === 'docProps/core.xml') return [name, strToU8(xml.replace(dates, at.toISOString()))];
    return [
      name,
      strToU8(xml.replace(linkIds, link).replace(bookmarkIds, bookmark).replace(pictureIds, picture)),
    ];
  });
  return zipSync(Object.fromEntries(entries), { mtime: entryDate });
}
