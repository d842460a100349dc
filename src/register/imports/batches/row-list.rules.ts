// The rows of a list once they are read, with what only the whole list can tell.
import { withPauses } from '#kit/base/sequence.ts';
import { CompactList } from '#kit/files/compact-list.ts';
import type { TemporaryFile } from '#kit/files/temporary-file.ts';
import { trailingNoteCount } from '#kit/tables/layout.ts';
import { readSite } from '#register/actors/actors/domains.rules.ts';
import { SiteBearers } from '#register/actors/actors/site-bearers.rules.ts';
import { headingKey } from '#register/actors/model/import-fields.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import { nameForm, nameKey } from '#sirene/public.ts';
import type { ReadRow } from '../read-row.rules.ts';

/** What a row of an export edits, with its cells as the file has them. */
export interface ExportEdits {
  readonly cells: readonly string[];
  readonly remarks: readonly RowRemark[];
}

export interface ListRow extends ReadRow {
  /** What the business register says of its SIREN. */
  readonly legalStanding: 'natural_person' | 'legal_person' | null;
  /** Set in an export, for a row about a listed actor. */
  readonly exportEdits?: ExportEdits | undefined;
}

export interface RowList {
  readonly rows: CompactList<ListRow>;
  /** The position of the first of the free notes that end the list. */
  readonly firstNote: number;
  /** The SIREN to which the list gives several names: they stand for several institutions. */
  readonly sharedSirens: ReadonlySet<string>;
  readonly sites: SiteBearers;
  /** By `addressKey`, the first lines of each address that stands on unrelated rows. */
  readonly sharedAddresses: ReadonlyMap<string, readonly number[]>;
}

/** From how many unrelated names one address is doubtful: a cell dragged down repeats it over whoever stands below. */
const unrelatedMin = 3;
const linesKept = 10;
/** `trailingNoteCount` looks no further up. */
const tailLength = 7;

function addressKey({ address }: ReadRow): string | null {
  return /\d/.test(address) && address.length >= 10 ? headingKey(address) : null;
}

function count(counts: Map<string, number>, key: string | null): void {
  if (key !== null) counts.set(key, (counts.get(key) ?? 0) + 1);
}

function keysFrom(counts: Map<string, number>, min: number): Set<string> {
  const keys = new Set<string>();
  for (const [key, times] of counts) if (times >= min) keys.add(key);
  counts.clear();
  return keys;
}

export async function listRows(
  batches: AsyncIterable<readonly ListRow[]> | Iterable<readonly ListRow[]>,
  file?: TemporaryFile,
): Promise<RowList> {
  const rows = new CompactList<ListRow>(file);
  const [sirens, addresses] = [new Map<string, number>(), new Map<string, number>()];
  const sites = new SiteBearers();
  let tail: ListRow[] = [];
  for await (const batch of batches) {
    for await (const row of withPauses(batch)) {
      rows.add(row);
      const site = readSite(row.website ?? '');
      if (site) sites.add({ name: nameKey(row.name), sites: [site] });
      count(sirens, row.siren);
      count(addresses, addressKey(row));
    }
    tail = [...tail, ...batch.slice(-tailLength)].slice(-tailLength);
  }
  return {
    rows,
    sites,
    firstNote: rows.length - trailingNoteCount(tail.map(({ line, cells }) => ({ line, cells }))),
    sharedSirens: await withSeveralNames(rows, keysFrom(sirens, 2)),
    sharedAddresses: await onUnrelatedRows(rows, keysFrom(addresses, unrelatedMin)),
  };
}

async function withSeveralNames(rows: Iterable<ReadRow>, sirens: ReadonlySet<string>): Promise<Set<string>> {
  const firstNames = new Map<string, string>();
  const shared = new Set<string>();
  for await (const { siren, name } of withPauses(sirens.size > 0 ? rows : [])) {
    if (siren === null || name === '' || !sirens.has(siren)) continue;
    const key = nameKey(name);
    if (!firstNames.has(siren)) firstNames.set(siren, key);
    else if (firstNames.get(siren) !== key) shared.add(siren);
  }
  return shared;
}

interface AddressRows {
  /** One more than are told, since a row is not told its own. */
  readonly lines: number[];
  /** No two of them are one company or of one family of names. */
  readonly unrelated: { readonly siren: string | null; readonly words: readonly string[] }[];
}

/** The addresses that stand on at least three rows whose names share no word and whose SIREN, where known, are not the same. */
async function onUnrelatedRows(
  rows: Iterable<ReadRow>,
  addresses: ReadonlySet<string>,
): Promise<Map<string, readonly number[]>> {
  const met = new Map<string, AddressRows>();
  const shared = new Map<string, readonly number[]>();
  for await (const row of withPauses(addresses.size > 0 ? rows : [])) {
    const key = addressKey(row);
    if (key === null || !addresses.has(key)) continue;
    const same = met.get(key) ?? { lines: [], unrelated: [] };
    met.set(key, same);
    if (same.lines.length <= linesKept) same.lines.push(row.line);
    if (shared.has(key)) continue;
    const { siren } = row;
    const words = nameForm(row.name)?.words ?? [];
    const isRelated = same.unrelated.some(
      (one) => (siren !== null && one.siren === siren) || words.some((word) => one.words.includes(word)),
    );
    if (!isRelated && same.unrelated.push({ siren, words }) >= unrelatedMin) shared.set(key, same.lines);
  }
  return shared;
}

/** A building that houses several companies shares its address too, so no row is refused for it. */
export function addressRemarks(row: ReadRow, { sharedAddresses }: RowList): RowRemark[] {
  const key = sharedAddresses.size === 0 ? null : addressKey(row);
  const lines = key === null ? undefined : sharedAddresses.get(key);
  if (lines === undefined) return [];
  const others = lines.filter((line) => line !== row.line).slice(0, linesKept);
  return [{ code: 'ADDRESS_SHARED', field: 'address', lines: others }];
}
