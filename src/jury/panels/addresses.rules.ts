import { isEmail } from '#kit/base/email.ts';
import { withoutMailto } from '#kit/base/pasted-address.ts';
import { tidyValue, withoutInvisibleMarks } from '#kit/base/text.ts';
import type { RuleFault } from '#kit/fields/form-field.ts';

export interface Addressee {
  readonly email: string;
  readonly name: string | null;
}

export interface PastedAddresses {
  /** Each address once, in lower case. */
  readonly people: readonly Addressee[];
  readonly duplicates: readonly string[];
  /** As typed: what is not an address, and names that have none. */
  readonly invalid: readonly string[];
  /** Well formed, but with a common slip in the domain. */
  readonly misspelt: readonly string[];
}

const separators = /([\s<>,;|()[\]"«»“”]+)/;
const misspeltDomain =
  /@(gmial|gmal|gmai|gamil|gnail|gmaill|gmil|hotmial|hotmal|hotmai|outlok|outloo|yaho|yahooo|ornage|orage|oragne|wanado|lapost)\.\w+$|@gmail\.(fr|co|cm|om)$|\.(con|cmo|ocm|comm|frr|ffr)$/;

/** Reads addresses as people paste them: from a mail's header, from spreadsheet cells, or typed. */
export function readAddresses(text: string): PastedAddresses {
  const people = new Map<string, Addressee>();
  const [duplicates, invalid, misspelt] = [new Set<string>(), new Set<string>(), new Set<string>()];
  for (const { typed, name } of withoutMailto(withoutInvisibleMarks(text))
    .split(/[\r\n]+/)
    .flatMap(entriesOf)) {
    const email = typed.toLowerCase().replace(/^'|['.]{1,2}$/g, '');
    const known = people.get(email);
    if (!isEmail(email)) invalid.add(typed);
    else if (misspeltDomain.test(email)) misspelt.add(typed);
    else {
      if (known) duplicates.add(email);
      people.set(email, { email, name: known?.name ?? name });
    }
  }
  return {
    people: [...people.values()],
    duplicates: [...duplicates],
    invalid: [...invalid],
    misspelt: [...misspelt],
  };
}

interface Entry {
  readonly typed: string;
  name: string | null;
}

interface Phrase {
  readonly text: string;
  /** Set off by a comma or a semicolon from the address before it. */
  readonly isApart: boolean;
}

type Item = { readonly address: string; readonly before: string } | Phrase;

/** A line as addresses, and the words between them. */
function itemsOf(line: string): Item[] {
  const parts = line.split(separators);
  const items: Item[] = [];
  for (let rank = 0; rank < parts.length; rank += 2) {
    const [before = '', word = '', after = ''] = [parts[rank - 1], parts[rank], parts[rank + 1]];
    const last = items.at(-1);
    const lacksAt = /^[a-z0-9._-]+\.[a-z]{2,6}$/.test(word) && !after.includes('<');
    if (word.includes('@') || lacksAt || (word !== '' && before.includes('<') && after.startsWith('>')))
      items.push({ address: word, before });
    else if (!/[\p{L}\p{N}]/u.test(word)) parts[rank + 1] = before + after;
    else if (last && 'text' in last && !(/\)/.test(before) && !last.isApart))
      items[items.length - 1] = { ...last, text: `${last.text} ${word}` };
    else if (!/^(et|and)$/.test(word)) items.push({ text: word, isApart: !last || /[,;|)]/.test(before) });
  }
  return items;
}

/** Words before an address are its name; so are those that follow it closely. Other words become an entry, which is invalid. */
function entriesOf(line: string): Entry[] {
  const items = itemsOf(line);
  const entries: Entry[] = [];
  let name: string | null = null;
  items.forEach((item, rank) => {
    const [last, next] = [entries.at(-1), items[rank + 1]];
    if ('address' in item) {
      // « jean dupont@x.fr » has a space for a dot: dupont@x.fr would be somebody else.
      const isSplit = name !== null && /^[a-z0-9._-]+$/.test(name) && item.before === ' ';
      entries.push({ typed: isSplit ? `${name} ${item.address}` : item.address, name });
      name = null;
      return;
    }
    const text = tidyValue(item.text.slice(0, 140).toWellFormed());
    const opens = next && 'address' in next ? next.before : null;
    // In « a@x.fr, Jean Dupont, b@x.fr », Jean Dupont has no address.
    const isAlone = last?.name === null && item.isApart && /[,;|]/.test(opens ?? '') && !opens?.includes('<');
    if (last?.name === null && !item.isApart && !opens?.includes('<')) last.name = text;
    else if (opens !== null && !isAlone) name = text;
    // A spreadsheet's row may have more cells after the address.
    else if (!last || !line.includes('\t')) entries.push({ typed: text, name: null });
  });
  return entries;
}

export const jurorsMax = 100;

/** How many were invited, and the ids of those who were listed twice or were there already. */
export interface Invited {
  readonly count: number;
  readonly duplicateIds: readonly string[];
}

function named(all: readonly string[]): string {
  const first = all.slice(0, 20).map((one) => one.slice(0, 80).toWellFormed());
  return [...first, ...(all.length > 20 ? ['…'] : [])].join(', ');
}

/** A field shows one fault, so misspelt addresses are named above the form when others are invalid. */
export function addressFaults({ people, invalid, misspelt }: PastedAddresses): RuleFault[] {
  const faults: RuleFault[] = [];
  if (invalid.length > 0) faults.push({ code: 'ADDRESS_INVALID', text: named(invalid) });
  if (misspelt.length > 0)
    faults.push({
      code: 'ADDRESS_MISSPELT',
      text: named(misspelt),
      ...(invalid.length > 0 && { field: null }),
    });
  if (people.length > jurorsMax) faults.push({ code: 'TOO_MANY_JURORS', text: String(jurorsMax) });
  if (people.length === 0) faults.push('REQUIRED');
  return faults;
}
