// Addresses as a mail program gives them: several on a line, and some with a name.
import { addressWords } from '../base/pasted-address.ts';
import { tidyValue } from '../base/text.ts';
import { sourceOf } from '../tables/byte-source.ts';
import { decodeText } from '../tables/decode-text.ts';
import { type SheetRow, sheetLimits } from '../tables/sheet.ts';
import type { TextFormat } from '../tables/text-format.ts';
import { isZip } from '../tables/zip.ts';
import type { ImportRow } from './cells.ts';
import { samplesOf } from './column-values.ts';
import { namesSomebodyElse } from './person-columns.ts';
import { fullName } from './person-names.ts';
import { headingWords } from './status-words.ts';

export interface NamedAddress {
  /** In lower case. It may not be valid. */
  readonly email: string;
  readonly name: string | null;
}

/** Outlook does not quote « Gemel, Dora <dora@…> », so a name may hold a comma and a space. */
const entry =
  /(?<name>"[^"@]{0,200}" ?|[^<>@;,|"\t\n]{0,100}(?:, [^<>@;,|"\t\n]{1,100})?)[<[](?<address>[^<>[\]]{0,300}@[^<>[\]]{0,300})[>\]]|[^;,|\t\n]+/g;
/** Without angle brackets, a name has two capitalised words: « jean dupont@… » may have a space for a dot. */
const plainEntry =
  /^(?<name>\p{Lu}[\p{L}'’.-]* (?:[\p{L}'’.-]+ ){0,3}?\p{Lu}[\p{L}'’.-]*)(?: [-–:] |:? )\(?(?<address>[^\s@<>()[\]]+@[^\s@<>()[\]]+)\)?$/u;
const mailHeader = /^\s*(?:à|a|to|cc|cci|bcc|de|from)\s*:(?!:)/i;

/** The pieces of a text between its separators. `name` may be empty. */
function entriesOf(text: string): { name: string; address: string }[] {
  const pieces = text.replace(mailHeader, '').replaceAll(':::', ';');
  return [
    ...pieces
      .replace(/([>\]]|@[^\s<>,]+), +/g, '$1;')
      .replace(/; +/g, ';')
      .matchAll(entry),
  ]
    .map((match) => plainEntry.exec(match[0].trim()) ?? match)
    .map(({ 0: whole, groups }) => ({
      name: tidyValue(groups?.['name'] ?? '').replace(/^["'](.*)["']$/, '$1'),
      address: (groups?.['address'] ?? whole).trim(),
    }))
    .filter(({ address }) => address !== '');
}

/** Each address once. */
export function namedAddresses(text: string): NamedAddress[] {
  const found = new Map<string, NamedAddress>();
  for (const { name, address } of entriesOf(text))
    for (const email of addressWords(address.replace(/^(?!mailto:)[^@]*:/i, '')))
      if (!found.get(email)?.name) found.set(email, { email, name: fullName('', name) || null });
  return [...found.values()];
}

/** The addresses of a row's `email` columns. A cell with a single one is read as the field reads it, so that a wrong one is refused. */
export function rowAddresses(row: ImportRow): NamedAddress[] {
  const all = row.all('email').flatMap(({ column, text }) => {
    const written = row.texts[column.index] ?? '';
    const listed = namedAddresses(written);
    if (listed.length > 1 || listed[0]?.name || mailHeader.test(written)) return listed;
    return text.includes('@')
      ? [
          {
            email: text
              .toLowerCase()
              .replace(/^:::|:::$/g, '')
              .trim(),
            name: null,
          },
        ]
      : [];
  });
  return all.filter((one, rank) => all.findIndex(({ email }) => email === one.email) === rank);
}

/** For a target's `review`: gives `email` to every column of the person's addresses, even with names or several in a cell. */
export function withAddressColumns(
  fields: readonly (string | null)[],
  headings: readonly string[],
  rows: readonly SheetRow[],
): (string | null)[] {
  const holdsAddresses = (index: number): boolean => {
    const cells = samplesOf(rows, index);
    return cells.filter((cell) => /\S@\S+\./.test(cell)).length * 2 > cells.length;
  };
  const first = fields.includes('email') ? -1 : fields.findIndex((field, at) => !field && holdsAddresses(at));
  return fields.map((field, index) => {
    const words = headingWords(headings[index] ?? '');
    const isOwn = (index === first || /^$|mail|courriel/.test(words)) && !namesSomebodyElse(words);
    return field ?? (isOwn && holdsAddresses(index) ? 'email' : null);
  });
}

const textBytesMax = 2_000_000;

/**
 * Puts each line of a list of recipients in one cell, since its commas and semicolons separate no columns. A table is unchanged.
 * Throws a `SheetFault`.
 */
export async function quoteAddressLines(
  bytes: Uint8Array,
  { encoding }: TextFormat = {},
): Promise<Uint8Array> {
  const isText = !isZip(bytes) && bytes[0] !== 0xd0 && bytes[0] !== 0x25;
  if (!isText || bytes.length > textBytesMax) return bytes;
  let text = '';
  for await (const piece of (await decodeText(sourceOf(bytes), encoding)).pieces()) text += piece;
  const lines = text.split('\n');
  const isList = (line: string): boolean =>
    line.includes('@')
      ? entriesOf(line).every(({ address }) => address.includes('@'))
      : !/[;,|\t]/.test(line);
  if (!lines.some((line) => /[;,|\t]/.test(line)) || !lines.every(isList)) return bytes;
  // A line that is too long for a cell gives one line to each address.
  const cells = lines.flatMap((line) =>
    line.length > sheetLimits.cellLength
      ? namedAddresses(line).map(({ name, email }) => (name ? `${name} <${email}>` : email))
      : line,
  );
  return Buffer.from(cells.map((cell) => `"${cell.replaceAll('"', '""')}"\n`).join(''));
}
