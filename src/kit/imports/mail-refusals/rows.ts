// Reads who refuses mail from the rows of a file whose columns are settled.

import { addressWords, withoutMailto } from '../../base/pasted-address.ts';
import { isPlainDate } from '../../dates/calendar.ts';
import { parseDate } from '../../dates/parse-date.ts';
import { isAmbiguousDate } from '../../tables/notation.ts';
import { cellKind, type Meaning } from './words.ts';

export interface MailRefusal {
  /** In lower case. */
  readonly email: string;
  readonly status: 'objected' | 'dead';
  /** Null unless the file gives a day that can be read only one way. */
  readonly since: string | null;
}

/** How one column says it. */
export interface RefusalReading {
  /** By `cellKind`; `otherKinds` stands for those not listed. */
  readonly meanings: Readonly<Record<string, Meaning>>;
  /** The allowed kinds that the team says are a consent. */
  readonly agreed?: readonly string[];
  /** In a list of organisations: its undated refusals are more recent than the subscriptions that people confirmed. */
  readonly isLater?: boolean;
  /** The columns of the addresses that it is about. */
  readonly addresses: readonly number[];
}

export const otherKinds = '#other';

/** The kind under which a column's reading has this cell. */
export function kindIn(refusals: RefusalReading | undefined, cell = ''): string {
  const kind = cellKind(cell);
  return kind === '' || Object.hasOwn(refusals?.meanings ?? {}, kind) ? kind : otherKinds;
}

/** A cell may give several, or a name with its address. */
export function addressesIn(cell: string): string[] {
  return addressWords(withoutMailto(cell).replaceAll(':', ' ')).filter(
    (word) => word.length <= 254 && /^[^@]+@[^@]+\.[^@]{2,}$/.test(word),
  );
}

function dayIn(cell: string): string | null {
  const read = parseDate(cell);
  return read.ok && isPlainDate(read.value) && !isAmbiguousDate(cell) ? read.value : null;
}

export function refusalsOfRow(
  cells: readonly string[],
  columns: readonly { readonly index: number; readonly refusals?: RefusalReading | undefined }[],
): MailRefusal[] {
  const found = new Map<string, MailRefusal>();
  for (const { index, refusals } of columns) {
    if (!refusals) continue;
    const cell = cells[index] ?? '';
    const kind = cellKind(cell);
    const status = refusals.meanings[Object.hasOwn(refusals.meanings, kind) ? kind : otherKinds];
    if (status === undefined || status === 'allowed') continue;
    const since = kind === '#date' ? dayIn(cell) : null;
    for (const email of refusals.addresses.flatMap((at) => addressesIn(cells[at] ?? '')))
      if (since || !found.has(`${status} ${email}`))
        found.set(`${status} ${email}`, { email, status, since });
  }
  return [...found.values()];
}
