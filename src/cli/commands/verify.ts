import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { get, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { dataDeclarations } from '#app/data.ts';
import type { Settings } from '#app/settings.ts';
import { type BooksVerdict, sayVerdict, verifyBooks } from '#funding/public.ts';
import {
  type FullVerdict,
  findingsLines,
  isIntact,
  type JournalVerdict,
  verdictAsData,
  verifyAll,
} from '#journal/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { readOnly } from '#kit/db/database.ts';
import { FolderInUse } from '#kit/db/folder-lock.ts';
import { fileStoreOf } from '../adapters.ts';
import type { ExitCode, Io } from '../io.ts';
import { commandWords } from '../messages.ts';
import { openExistingHome } from '../open-home.ts';

/** No verdict on the books when the journal is broken: their seals would prove nothing. */
type Verdicts = readonly [FullVerdict, BooksVerdict | undefined];

/** `totem verify`: recomputes the journal's chain, the sealed records, the files and the books, and compares the database's definitions; exit 1 and the faults when one does not hold. */
export async function verifyCommand(settings: Settings, io: Io): Promise<ExitCode> {
  const w = inLang(commandWords, io.lang);
  const [full, books] = await ask(settings, io);
  const { chain: verdict } = full;
  const intact = books?.intact === true && isIntact(full);
  if (io.json)
    io.out(
      JSON.stringify({ ...verdictAsData(full), intact, books }, (_key, item) =>
        typeof item === 'bigint' ? Number(item) : item,
      ),
    );
  else if (verdict.intact) io.out(w.intact(String(verdict.rows), verdict.head));
  else io.out(w.broken(String(verdict.firstBroken), verdict.fault));
  if (books && !io.json) io.out(sayVerdict(books, io.lang));
  if (!io.json) for (const line of findingsLines(full, io.lang)) io.out(line);
  return intact ? 0 : 1;
}

/** Opens the database, or, while a running Totem holds the embedded one, asks that Totem. */
async function ask(settings: Settings, io: Io): Promise<Verdicts> {
  try {
    const home = await openExistingHome(settings, io);
    try {
      // A server database may be verified from a machine that has none of the files. The verdict then says so.
      const files = settings.s3 || existsSync(settings.dataFolder) ? fileStoreOf(settings) : null;
      const ctx = { db: readOnly(home.database), files, data: dataDeclarations };
      const full = await verifyAll(ctx);
      return [full, full.chain.intact ? await verifyBooks(ctx) : undefined];
    } finally {
      await home.close();
    }
  } catch (error) {
    if (!(error instanceof FolderInUse)) throw error;
    const control = JSON.parse(await readFile(join(settings.dataFolder, 'control.json'), 'utf8')) as {
      url: string;
    };
    const read = (part: string): Promise<unknown> =>
      readJson(`${control.url}/${part}/verification?format=json`);
    const { records, definitions, ...journal } = (await read('journal')) as Omit<FullVerdict, 'chain'>;
    // In that answer `intact` covers the records and the definitions too. Only an intact chain has a head.
    const chain = { ...journal, intact: 'head' in journal } as JournalVerdict;
    return [
      { chain, records, definitions },
      chain.intact ? ((await read('financements')) as BooksVerdict) : undefined,
    ];
  }
}

/** Not `fetch`, which gives up after five minutes: reading every file may take longer. */
async function readJson(url: string): Promise<unknown> {
  const response = await new Promise<IncomingMessage>((resolve, reject) =>
    get(url, resolve).on('error', reject),
  );
  // 409 is the verdict that something was altered.
  if (response.statusCode === 200 || response.statusCode === 409) return json(response);
  response.destroy();
  throw new Error(`${url}: HTTP ${response.statusCode}`);
}
