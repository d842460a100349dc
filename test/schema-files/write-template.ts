// `npm run template`: makes the empty database that a first start copies, from the released migrations.
import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, sep } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { brotliCompressSync, constants } from 'node:zlib';
import { pack } from 'tar-stream';
import { inTransaction } from '#kit/db/connection.ts';
import { applyMigration, createMigrationTable, templateDate } from '#kit/db/migrate.ts';
import { openPgliteApart } from '#kit/db/pglite-source.ts';
import {
  type TemplateManifest,
  templateArchive,
  templateKey,
  templateManifest,
} from '#kit/db/pglite-template.ts';
import { everyRow, varyingValue } from './rows.ts';

async function createDatabase(folder: string, files: readonly string[]): Promise<void> {
  const source = await openPgliteApart({ folder, template: null, unsynced: true });
  try {
    await inTransaction(source, (connection) => connection.exec(createMigrationTable));
    for (const file of files)
      await inTransaction(source, (connection) => applyMigration(connection, file, templateDate));
    const varying = (await everyRow(source)).filter((row) => row.match(varyingValue));
    assert.deepEqual(varying, [], 'Every new site would share these identifiers or dates.');
    const connection = await source.acquire();
    try {
      // Leaves one nearly empty file of write-ahead log, which compresses to nothing.
      for (const statement of ['set wal_recycle = off', 'select pg_switch_wal()', 'checkpoint'])
        await connection.exec(statement);
    } finally {
      source.release(connection);
    }
  } finally {
    await source.close();
  }
}

function archiveOf(folder: string): Promise<Buffer> {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => name.replaceAll(sep, '/'))
    .sort();
  const isFolder = (name: string): boolean => statSync(join(folder, name)).isDirectory();
  const archive = pack();
  for (const name of names.filter(isFolder)) archive.entry({ name, type: 'directory', mtime: templateDate });
  // PostgreSQL's three databases have many files in common, which compress well side by side.
  const files = names
    .filter((name) => !isFolder(name))
    .sort((a, b) => basename(a).localeCompare(basename(b)));
  for (const name of files) archive.entry({ name, mtime: templateDate }, readFileSync(join(folder, name)));
  archive.finalize();
  return buffer(archive);
}

const list = readFileSync(new URL('../house/released-migrations.txt', import.meta.url), 'utf8');
const released = list.match(/\S+\.sql/g) ?? [];
const scratch = mkdtempSync(join(tmpdir(), 'totem-template-'));
try {
  await createDatabase(scratch, released);
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 };
  writeFileSync(templateArchive, brotliCompressSync(await archiveOf(scratch), { params }));
  const manifest: TemplateManifest = { migrations: released.length, key: await templateKey(released) };
  writeFileSync(templateManifest, `${JSON.stringify(manifest, null, 2)}\n`);
  process.stdout.write(`Wrote the template, with ${released.length} migrations.\n`);
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
