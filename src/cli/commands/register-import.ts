import { createHash } from 'node:crypto';
import {
  accessSync,
  closeSync,
  constants,
  createReadStream,
  openSync,
  renameSync,
  rmSync,
  writeSync,
} from 'node:fs';
import { basename, dirname } from 'node:path';
import { contextOf } from '#app/app.ts';
import type { Settings } from '#app/settings.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { nobody } from '#kit/context/viewer.ts';
import { wallClock } from '#kit/dates/clock.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { csvLine } from '#kit/formats/csv.ts';
import { createLive } from '#kit/live/live.ts';
import { UnknownEncoding } from '#kit/tables/decode-text.ts';
import { encodingNamed } from '#kit/tables/encoding.ts';
import { sheetFaultSentence } from '#kit/tables/messages.ts';
import { SheetFault } from '#kit/tables/sheet.ts';
import { sirensInUse } from '#register/actors/matching/used-units.queries.ts';
import { hasTooManyUnits, unitsMax } from '#sirene/matching/unit-index.queries.ts';
import {
  readHeader,
  type StockFault,
  type StockHeader,
  type StockKind,
} from '#sirene/stock/columns.rules.ts';
import { StockFileFault } from '#sirene/stock/file-fault.rules.ts';
import { type ImportDone, importStock, settleWords } from '#sirene/stock/import.actions.ts';
import { asideWords, stockFaultWords } from '#sirene/stock/messages.ts';
import {
  type Perimeter,
  PerimeterUnits,
  perimeterColumns,
  readPerimeter,
} from '#sirene/stock/perimeter.rules.ts';
import { readerOf } from '#sirene/stock/rows.rules.ts';
import { dateOrderIn, openStockFile, type StockFile } from '#sirene/stock/stock-file.gateway.ts';
import type { RowCounts } from '#sirene/stock/store.writes.ts';
import { fileStoreOf } from '../adapters.ts';
import type { ExitCode, Io } from '../io.ts';
import { openHome, sayStep } from '../open-home.ts';
import { importWords, refusedColumns } from './register-import.messages.ts';
import { encodingRefusal } from './table-file.ts';

/** The file where refused rows are given back, each with its line and its reasons: made at the first of them. */
export interface RefusedRows {
  add(line: number, reasons: readonly string[], cells: readonly string[]): void;
  /** Names the file, and answers its name; null when no row was refused. What an earlier import left goes. */
  finish(): string | null;
  /** Leaves nothing behind. */
  drop(): void;
}

/** Written row by row, so that a million refused rows hold in memory, beside the name it takes once whole. */
export function openRefusedRows(
  file: string,
  columns: { readonly line: string; readonly reason: string },
  header: readonly string[],
): RefusedRows {
  const unfinished = `${file}.${process.pid}.part`;
  let handle: number | null = null;
  const close = () => {
    if (handle !== null) closeSync(handle);
  };
  return {
    add: (line, reasons, cells) => {
      if (handle === null) {
        handle = openSync(unfinished, 'w');
        // The byte-order mark lets spreadsheets read accents in UTF-8.
        writeSync(handle, `\ufeff${csvLine([columns.line, columns.reason, ...header])}`);
      }
      writeSync(handle, csvLine([line, reasons.join(' ; '), ...cells]));
    },
    finish: () => {
      close();
      if (handle === null) {
        rmSync(file, { force: true });
        return null;
      }
      renameSync(unfinished, file);
      return file;
    },
    drop: () => {
      close();
      rmSync(unfinished, { force: true });
    },
  };
}

/**
 * `totem register import --legal-units F --establishments F`: the reference of legal units, from INSEE’s stock files. Exit 0,
 * also when the same file was imported before; 2 when a file cannot be read or has no usable row; 3 when it cannot be
 * imported now.
 */
export function registerImport(settings: Settings, io: Io, call: StockCall): Promise<ExitCode> {
  return importFiles((work) => withContext(settings, io, work), io, call);
}

/** The command, in the database that `inDatabase` opens once the options and the headers are found right. */
export async function importFiles(
  inDatabase: (work: (ctx: Ctx) => Promise<void>) => Promise<void>,
  io: Io,
  call: StockCall,
): Promise<ExitCode> {
  try {
    const perimeter = perimeterOf(io, call);
    const steps = await stepsOf(io, call);
    const addresses = steps.find(
      (step) => step.header.at('codeCommuneEtablissement') >= 0 && step.header.kind === 'establishments',
    );
    if (perimeter && !addresses)
      throw new Failure(2, 'NO_ADDRESSES', importWords.perimeterNeedsAddresses[io.lang]);
    await inDatabase(async (ctx) => {
      const day = call.published ?? civilDay(wallClock());
      if (call.published === null) io.err(importWords.noDay[io.lang](day));
      const selection = perimeter && addresses ? await selectUnits(ctx, io, addresses, perimeter) : null;
      try {
        for (const step of steps)
          await reading(io, step.path, () =>
            importFile(ctx, io, step, { ...call, day, selection, isFirst: step === steps[0] }),
          );
      } finally {
        // Also when the second file failed: the first one is stored.
        await settle(ctx, io);
      }
    });
    return 0;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    if (io.json) io.out(JSON.stringify({ error: error.code, message: error.message, ...error.details }));
    else io.err(error.message);
    return error.exit;
  }
}

/** Ends the command with this sentence. */
class Failure extends Error {
  readonly exit: ExitCode;
  readonly code: string;
  readonly details: object;
  constructor(exit: ExitCode, code: string, sentence: string, details: object = {}) {
    super(sentence);
    this.exit = exit;
    this.code = code;
    this.details = details;
  }
}

async function withContext(settings: Settings, io: Io, work: (ctx: Ctx) => Promise<void>): Promise<void> {
  const home = await openHome(settings, (step) => io.err(sayStep(step, io.lang)));
  const parts = { database: home.database, now: wallClock, files: fileStoreOf(settings), live: createLive() };
  try {
    await work({
      ...contextOf(parts, nobody),
      author: { kind: 'system', id: 'command-line', mandateId: null },
    });
  } finally {
    await home.close();
  }
}

async function settle(ctx: Ctx, io: Io): Promise<void> {
  const slow = setTimeout(() => io.err(importWords.indexing[io.lang]), 2000);
  await settleWords(ctx).finally(() => clearTimeout(slow));
  if (await hasTooManyUnits(ctx)) io.err(importWords.tooManyUnits[io.lang](unitsMax));
}

function perimeterOf(io: Io, call: StockCall): Perimeter | null {
  if (call.perimeter.length === 0) return null;
  const read = readPerimeter(call.perimeter.join(','));
  if (read.ok) return read.value;
  throw new Failure(2, 'PERIMETER_UNKNOWN', importWords.perimeterUnknown[io.lang](read.unknown.join(', ')));
}

/** One file, read as one kind of rows. */
interface Step {
  readonly path: string;
  readonly file: StockFile;
  readonly header: StockHeader;
}

/** Opens the files and checks their headers before anything is written. A combined file given alone is read twice. */
async function stepsOf(io: Io, { legalUnits, establishments, encoding }: StockCall): Promise<Step[]> {
  const w = inLang(importWords, io.lang);
  const open = async (path: string, kind: StockKind): Promise<Step> => {
    const file = await reading(io, path, () => openStockFile(path, kind, encodingNamed(encoding)));
    const header = readHeader(file.header, kind);
    if (!header.ok) throw new Failure(2, 'HEADER_UNKNOWN', w.headerUnknown(path, header.lacking.join(w.or)));
    if (header.value.kind === kind) {
      if (file.otherSheets?.length) io.err(w.otherSheets(path, file.otherSheets.join(', ')));
      const order = await reading(io, path, () => dateOrderIn(file, header.value));
      if (order === 'unknown') io.err(w.dayFirst(path));
      return {
        path,
        file,
        header: { ...header.value, dateOrder: order === 'unknown' ? 'day-first' : (order ?? 'mixed') },
      };
    }
    const option = kind === 'legal_units' ? '--establishments' : '--legal-units';
    throw new Failure(2, 'WRONG_OPTION', w.wrongOption(path, option));
  };
  const units = legalUnits === null ? null : await open(legalUnits, 'legal_units');
  const places = establishments === null ? null : await open(establishments, 'establishments');
  if (units && places) return [units, places];
  if (units) return units.header.isCombined ? [units, await open(units.path, 'establishments')] : [units];
  if (places) return places.header.isCombined ? [await open(places.path, 'legal_units'), places] : [places];
  throw new Failure(2, 'NO_FILE', w.needsFile);
}

/** Runs work that reads a file, and says in one sentence why the file cannot be read. */
async function reading<T>(io: Io, path: string, work: () => Promise<T>): Promise<T> {
  const w = inLang(importWords, io.lang);
  try {
    return await work();
  } catch (error) {
    if (error instanceof UnknownEncoding)
      throw new Failure(2, 'NOT_UTF8', encodingRefusal(path, error, io.lang));
    if (error instanceof SheetFault) {
      const why = sheetFaultSentence(error, io.lang).replace(/\.$/, '');
      throw new Failure(2, error.code.replace('SHEET_', ''), w.unreadable(path, why));
    }
    if (error instanceof StockFileFault)
      throw new Failure(2, error.code, w.unreadable(path, whyOf(io, error)));
    if (['ENOENT', 'EISDIR', 'EACCES', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? ''))
      throw new Failure(2, 'NO_FILE', w.unreadable(path, (error as Error).message));
    throw error;
  }
}

interface Selection {
  readonly units: PerimeterUnits;
  /** Stored with the editions: the same files and the same selection are not imported twice. */
  readonly key: string;
}

function selectUnits(
  ctx: Ctx,
  io: Io,
  { path, file, header }: Step,
  perimeter: Perimeter,
): Promise<Selection> {
  const w = inLang(importWords, io.lang);
  const codes = perimeter.codes.join(', ');
  return reading(io, path, async () => {
    io.err(w.selecting(path, codes));
    const units = new PerimeterUnits(perimeter, await sirensInUse(ctx));
    const [collect, tell] = [units.collector(header), progress(io)];
    let rows = 0;
    for await (const { records, share } of file.batches(perimeterColumns)) {
      for (const { cells } of records) collect(cells);
      rows += records.length;
      tell({ rows, share });
    }
    if (units.count === 0) throw new Failure(2, 'NO_ROW_USED', w.perimeterEmpty(path, codes));
    io.err(w.selected(units.count));
    return { units, key: units.selection(await fingerprint(path)) };
  });
}

/** What `register import` is asked. */
export interface StockCall {
  readonly legalUnits: string | null;
  readonly establishments: string | null;
  /** The day of the edition, YYYY-MM-DD. */
  readonly published: string | null;
  readonly title: string | null;
  /** Why natural persons are to be kept. */
  readonly personsReason: string | null;
  /** Every `--department` and `--perimeter`, as typed. */
  readonly perimeter: readonly string[];
  readonly replace: boolean;
  readonly encoding?: string | null;
}

interface FileCall extends StockCall {
  readonly day: string;
  readonly selection: Selection | null;
  readonly isFirst: boolean;
}

async function importFile(ctx: Ctx, io: Io, { path, file, header }: Step, call: FileCall): Promise<void> {
  const w = inLang(importWords, io.lang);
  io.err(w.reading(path));
  const began = performance.now();
  const refused = openRefusedRows(
    refusedPathOf(path, header),
    { line: refusedColumns.line[io.lang], reason: refusedColumns.reason[io.lang] },
    header.columns,
  );
  let counts: RowCounts = { read: 0, written: 0, refused: 0, aside: {} };
  const tell = progress(io);
  let warnsOfSize = header.kind === 'legal_units' && call.selection === null;
  const imported = await importStock(ctx, {
    edition: {
      kind: header.kind,
      title: call.title ?? titles[header.shape],
      publishedOn: call.day,
      filename: basename(path),
      sha256: await fingerprint(path),
      personsReason: call.personsReason,
      selection: call.selection?.key ?? '',
    },
    ...(call.replace ? { replace: { isFirst: call.isFirst, sirensInUse } } : {}),
    readerOf: (edition) => {
      const reader = readerOf(header, edition);
      return call.selection?.units.narrowed(header, reader) ?? reader;
    },
    batches: file.batches(),
    refused: (record, faults) =>
      refused.add(
        record.line,
        faults.map((one) => reasonOf(io, one)),
        record.cells,
      ),
    unused: (rows) => {
      counts = rows;
    },
    tell: (reached) => {
      tell(reached);
      if (!warnsOfSize || reached.rows <= unitsMax) return;
      warnsOfSize = false;
      io.err(w.tooManyUnits(unitsMax));
    },
  }).catch((error: unknown) => {
    refused.drop();
    throw error;
  });
  const seconds = (performance.now() - began) / 1000;
  if (imported.ok) return sayDone(io, path, imported.value, refused.finish(), seconds);
  const [refusal = 'IMPORT_UNDER_WAY'] = imported.refusals;
  if (refusal === 'NO_ROW_USED') {
    const refusedFile = refused.finish();
    if (!io.json) sayDone(io, path, { rows: counts, personsRemoved: 0 }, refusedFile, seconds);
    throw new Failure(2, refusal, w.noRowUsed(path), {
      file: path,
      ...counts,
      personsRemoved: 0,
      refusedFile,
    });
  }
  refused.drop();
  if (refusal !== 'ALREADY_READ') throw new Failure(3, refusal, w[refusal](path));
  io.out(io.json ? JSON.stringify({ file: path, already: true }) : w.ALREADY_READ(path));
}

function reasonOf(io: Io, { code, column }: StockFault): string {
  return column === '' ? stockFaultWords[code][io.lang] : `${column} : ${stockFaultWords[code][io.lang]}`;
}

/** Beside the input, or in the current folder when nothing can be written there. */
function refusedPathOf(path: string, header: StockHeader): string {
  const beside = `${path}${header.isCombined && header.kind === 'legal_units' ? '.units' : ''}.refused.csv`;
  try {
    accessSync(dirname(path), constants.W_OK);
    return beside;
  } catch {
    return basename(beside);
  }
}

const titles: Readonly<Record<StockHeader['shape'], string>> = {
  legal_units: 'Base Sirene, StockUniteLegale',
  establishments: 'Base Sirene, StockEtablissement',
  register: 'Base Sirene, sélection',
};

async function fingerprint(path: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const bytes of createReadStream(path, { highWaterMark: 1_000_000 }))
    hash.update(bytes as Buffer);
  return hash.digest('hex');
}

/** A line every two seconds at most, and none for what takes less. */
function progress(io: Io) {
  const w = inLang(importWords, io.lang);
  let last = performance.now();
  return ({ rows, share }: { rows: number; share: number | null }) => {
    if (performance.now() - last < 2000) return;
    last = performance.now();
    io.err(w.progress(rows, share === null ? null : Math.floor(share * 100)));
  };
}

function sayDone(
  io: Io,
  path: string,
  done: Omit<ImportDone, 'editionId'>,
  refusedFile: string | null,
  seconds: number,
): void {
  const w = inLang(importWords, io.lang);
  const { rows, personsRemoved, removed } = done;
  if (io.json) {
    io.out(JSON.stringify({ file: path, ...rows, personsRemoved, removed, refusedFile }));
    return;
  }
  const aside = Object.values(rows.aside).reduce((sum, count) => sum + count, 0);
  io.out(w.done(path, rows.read, rows.written, aside, rows.refused, seconds.toFixed(1)));
  for (const [reason, count] of Object.entries(rows.aside))
    io.out(w.aside(count, asideWords[reason as keyof typeof asideWords][io.lang]));
  if (removed !== undefined) io.out(w.removed(removed));
  if (personsRemoved > 0) io.out(w.personsRemoved(personsRemoved));
  if (refusedFile !== null) io.out(w.refusedFile(refusedFile));
}

function whyOf(io: Io, { code, message }: StockFileFault): string {
  const said = inLang(importWords, io.lang)[code];
  return typeof said === 'string' ? said : said(message);
}
