// Time and memory of verifying a journal with one sealed record for each row. Options: ROWS (1000000), HOMES (embedded,PostgreSQL).
import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { entryHash, signedEntry } from '#journal/chain.rules.ts';
import { sha256 } from '#kit/base/ids.ts';
import { copyLine } from '#kit/db/bulk-copy.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { migrate } from '#kit/db/migrate.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { openServer } from '#kit/db/server-source.ts';
import { freshDatabase, postgresServer } from '../test/postgres/server.ts';

const rows = Math.ceil(Number(process.env['ROWS'] ?? 1_000_000) / 40) * 40;
const homes = (process.env['HOMES'] ?? 'embedded,PostgreSQL').split(',');
const perBatch = 10;
const perCopy = 20_000;
const author = { kind: 'system', id: 'bench', mandateId: null };
const at = new Date('2026-01-01T00:00:00Z');
/** As PostgreSQL prints it. In a row's text, it has quotes. */
const addedAt = '2026-01-01 00:00:00+00';

/** What `verify-once.ts` measured. */
export interface Measured {
  readonly entries: number;
  readonly records: number;
  readonly seconds: number;
  readonly idleMb: number;
  readonly peakMb: number;
}

/** A full verification at a quarter of `ROWS` journal rows and at all of them, with one sealed record for each row. */
export async function benchVerify(say: (line: string) => void): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'totem-bench-'));
  if (homes.includes('embedded')) await benchOn('embedded', join(folder, 'database'), say);
  rmSync(folder, { recursive: true, force: true });
  if (!homes.includes('PostgreSQL')) return;
  const server = await postgresServer();
  if (!server) return say('verify on a PostgreSQL server: none to be had here');
  await benchOn('PostgreSQL', await freshDatabase(server), say).finally(() => server.stop());
}

export async function openAt(place: string): Promise<ConnectionSource> {
  return place.startsWith('postgres') ? openServer(place) : openPglite({ folder: place, template: null });
}

async function benchOn(name: string, place: string, say: (line: string) => void): Promise<void> {
  const measures: Measured[] = [];
  for (const size of [rows / 4, rows]) {
    await fill(place, measures.at(-1)?.entries ?? 0, size);
    // In a new process, whose memory owes nothing to the filling. `verify` gives it the command's settings of V8.
    const command = ['bin/with-types.mjs', 'bench/verify-once.ts', place, 'verify'];
    const one: Measured = JSON.parse(execFileSync(process.execPath, command, { encoding: 'utf8' }));
    measures.push(one);
    say(
      `${name}: ${one.entries} journal rows and ${one.records} records verified in ${one.seconds.toFixed(1)} s; ` +
        `${(one.peakMb - one.idleMb).toFixed(0)} MB more than the ${one.idleMb.toFixed(0)} MB at idle (target: under 500)`,
    );
  }
  const [small = 0, large = 0] = measures.map((one) => one.seconds / one.entries);
  say(
    `${name}: time per row at the large size ÷ at the small one: ${(large / small).toFixed(2)} (1 is linear)`,
  );
}

/** Copies in what actions would have written, ten entries to a transaction: running them would take ten times longer. */
async function fill(place: string, from: number, to: number): Promise<void> {
  const source = await openAt(place);
  await migrate(source, new Date());
  const connection = await source.acquire();
  let [head] = (await connection.query('select hash from journal.head', [])).rows as [{ hash: string }];
  await connection.exec('set synchronous_commit = off');
  for (let done = from; done < to; done += perCopy) {
    const copied = { 'evidence.piece': '', 'journal.seal': '', 'journal.entry': '' };
    for (let first = done + 1; first <= Math.min(done + perCopy, to); first += perBatch) {
      const batch = someBatch(first, head.hash);
      head = batch;
      copied['evidence.piece'] += batch.records;
      copied['journal.seal'] += batch.seal;
      copied['journal.entry'] += batch.entries;
    }
    for (const [table, text] of Object.entries(copied)) await connection.copy(table, text);
  }
  await connection.exec(`update journal.head set seq = ${to}, hash = '${head.hash}'; analyze`);
  source.release(connection);
  await source.close();
}

/** One transaction's rows in COPY's format, and its last hash. */
function someBatch(first: number, before: string): Record<'records' | 'seal' | 'entries' | 'hash', string> {
  const batch = randomUUID();
  const pieces = Array.from({ length: perBatch }, (_, rank) => {
    const id = `00000000-0000-4000-8000-${String(first + rank).padStart(12, '0')}`;
    return [
      id,
      'bench',
      'annex',
      `${first + rank}.pdf`,
      'application/pdf',
      '1',
      sha256(id),
      addedAt,
      'bench',
    ];
  });
  const rowText = (row: string[]): string => `(${row.join().replace(addedAt, `"${addedAt}"`)})`;
  const lines = pieces.map((row) => `+${sha256(rowText(row))}${row[0]}`).join('\n');
  const seals = sha256(Buffer.from(batch.replaceAll('-', '') + sha256(`evidence.piece\n${lines}`), 'hex'));
  let [hash, entries] = [before, ''];
  for (const [rank, [id]] of pieces.entries()) {
    const isLast = rank === perBatch - 1;
    const data: Record<string, string> = isLast ? { seals } : {};
    const act = { event: 'piece.added', subject: `evidence/piece/${id}`, data };
    const previous = hash;
    hash = entryHash(previous, BigInt(first + rank), signedEntry(author, at, act).payload);
    const signed = [
      at.toISOString(),
      author.kind,
      author.id,
      null,
      act.event,
      act.subject,
      JSON.stringify(act.data),
    ];
    entries += copyLine([String(first + rank), ...signed, previous, hash, isLast ? batch : null]);
  }
  return {
    records: pieces.map(copyLine).join(''),
    seal: copyLine([batch, 'evidence.piece', lines]),
    entries,
    hash,
  };
}
