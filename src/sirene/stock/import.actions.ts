import { sql } from 'kysely';
import { type JournalEvent, record } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { CsvRecord } from '#kit/formats/csv-records.ts';
import type { EditionRead, StockFault, StockReader } from './columns.rules.ts';
import {
  type EditionAsked,
  endEdition,
  enterEdition,
  hasUnits,
  hidePartial,
  openWaiting,
  type RowCounts,
  removeOthers,
  removePersons,
  StockStore,
  type StockTarget,
  takeReference,
} from './store.writes.ts';

/** A file that cannot be imported as it is asked. */
export type ImportRefusal = 'ALREADY_READ' | 'IMPORT_UNDER_WAY' | 'UNITS_FIRST' | 'NO_ROW_USED';

export interface ImportAsked {
  readonly edition: EditionAsked;
  readonly readerOf: (edition: EditionRead) => StockReader;
  readonly batches: AsyncIterable<{ readonly records: readonly CsvRecord[]; readonly share: number | null }>;
  /** Told of each refused row, in the order of the file within a batch. */
  readonly refused: (record: CsvRecord, faults: readonly StockFault[]) => void;
  readonly tell: (progress: { readonly rows: number; readonly share: number | null }) => void;
  /** Told what became of the rows when none could be used. */
  readonly unused?: (rows: RowCounts) => void;
  /** Given when the file replaces the rows of its kind, instead of adding to them. */
  readonly replace?: {
    /** The first file of a replacement: after it, the files imported before it can be imported again. */
    readonly isFirst: boolean;
    /** The units that stay although the file lacks them. */
    readonly sirensInUse: (ctx: Pick<Ctx, 'db'>) => Promise<readonly string[]>;
  };
}

export interface ImportDone {
  readonly editionId: string;
  readonly rows: RowCounts;
  /** Natural persons that earlier editions kept and that this one removed. */
  readonly personsRemoved: number;
  /** Of a replacement: how many earlier rows it removed. */
  readonly removed?: number;
}

/**
 * Imports one stock file: everything it holds, or nothing, in one transaction, so that a fall in the middle leaves what was
 * known before, and the same file given again begins again. Two rows in the journal, whatever its size: when it begins
 * and how it ends.
 */
export async function importStock(ctx: Ctx, asked: ImportAsked): Promise<Result<ImportDone, ImportRefusal>> {
  const begun = await beginEdition(ctx, asked);
  if (!begun.ok) return begun;
  const id = begun.value;
  const { publishedOn, personsReason } = asked.edition;
  const reader = asked.readerOf({ id, personsReason });
  try {
    const imported = await record<ImportDone, ImportRefusal>(ctx, readEvent, async (tx) => {
      if (!(await takeReference(tx))) return refuse('IMPORT_UNDER_WAY');
      const { kind } = asked.edition;
      const target = { kind, publishedOn, editionId: id, columns: reader.columns, replaces: !!asked.replace };
      const { rows, newerKeys } = await storeAll(tx, target, reader, asked);
      if (rows.written === 0 && !rows.aside['NEWER_KNOWN']) {
        asked.unused?.(rows);
        return refuse('NO_ROW_USED');
      }
      const inUse = await asked.replace?.sirensInUse({ db: tx });
      const replaced = inUse && { removed: await removeOthers(tx, target, newerKeys, inUse) };
      const persons = asked.edition.kind === 'legal_units' && personsReason === null;
      const personsRemoved = persons ? await removePersons(tx) : 0;
      await hidePartial(tx, asked.edition.kind, id);
      await endEdition(tx, id, { state: 'read', rows }, ctx.now());
      return ok({ editionId: id, rows, personsRemoved, ...replaced });
    });
    if (!imported.ok) await abandon(ctx, id);
    return imported;
  } catch (error) {
    // What went wrong is what must be heard, even where it cannot be noted any more.
    await abandon(ctx, id).catch(() => {});
    throw error;
  }
}

/** Says that this file begins to be read. */
function beginEdition(
  ctx: Ctx,
  { edition: asked, replace }: ImportAsked,
): Promise<Result<string, ImportRefusal>> {
  const { kind, title, publishedOn, filename, sha256, personsReason, selection } = asked;
  const started = (id: string): JournalEvent => ({
    event: 'edition.started',
    subject: subjectOf(id),
    data: { kind, title, publishedOn, filename, sha256, personsReason, ...(selection ? { selection } : {}) },
  });
  return record<string, ImportRefusal>(ctx, started, async (tx) => {
    if (!(await takeReference(tx))) return refuse('IMPORT_UNDER_WAY');
    if (kind === 'establishments' && !(await hasUnits(tx))) return refuse('UNITS_FIRST');
    const id = await enterEdition(tx, newId(ctx.now()), asked, ctx.now(), replace?.isFirst ?? false);
    return id === null ? refuse('ALREADY_READ') : ok(id);
  });
}

/** Reads and stores batch after batch; the next one is read while the database stores the one before. */
async function storeAll(tx: Tx, target: StockTarget, reader: StockReader, asked: ImportAsked) {
  const way = target.kind === 'legal_units' && !(await hasUnits(tx)) ? 'straight' : 'compared';
  if (way === 'compared') await openWaiting(tx, target);
  const store = new StockStore(tx, target, reader, asked.refused, way);
  try {
    for await (const { records, share } of asked.batches) {
      await store.add(records);
      asked.tell({ rows: store.read, share });
    }
    return { rows: await store.end(), newerKeys: store.newerKeys };
  } finally {
    // Nothing of it may still be asked of the database once the transaction ends.
    await store.settled();
  }
}

async function abandon(ctx: Ctx, id: string): Promise<void> {
  await record(ctx, { event: 'edition.abandoned', subject: subjectOf(id) }, async (tx) => {
    await endEdition(tx, id, { state: 'abandoned' }, ctx.now());
    return ok(null);
  });
}

function readEvent({ editionId, rows, ...removals }: ImportDone): JournalEvent {
  return {
    event: 'edition.read',
    subject: subjectOf(editionId),
    data: { ...rows, aside: { ...rows.aside }, ...removals },
  };
}

function subjectOf(id: string): string {
  return `sirene/edition/${id}`;
}

/**
 * Makes what is imported findable by words and facets (`sirene.findable_unit`), all of it again, in one statement: until it
 * ends, searches answer what they did before. Nothing else that anybody can read changes, so nothing is noted in the journal;
 * after a fall here, the same import given again does this and nothing more. Does nothing when no edition came since.
 */
export async function settleWords(ctx: Pick<Ctx, 'db'>): Promise<void> {
  await sql`select sirene.settle_findable()`.execute(ctx.db);
}
