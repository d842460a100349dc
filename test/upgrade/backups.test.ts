// Each `.tar.gz` in fixtures/ was written by `totem backup` of a release, from the data of the snapshot beside it.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { migrationFiles } from '#kit/db/migrate.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { openServer } from '#kit/db/server-source.ts';
import { cleanEnvironment } from '../browser/start-app.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { freshDatabase, postgresServer } from '../postgres/server.ts';
import { lostRows, readSnapshot, select } from './snapshot.ts';

const fixtures = new URL('fixtures/', import.meta.url);
const program = fileURLToPath(new URL('../../bin/totem.mjs', import.meta.url));
const server = await postgresServer({ tuned: true });
after(() => server?.stop());

for (const name of readdirSync(fixtures).filter((one) => one.endsWith('.tar.gz')))
  for (const target of ['embedded', 'server'])
    test(`${name} restores whole into the ${target} database, and extends its checkpoint`, async (t) => {
      if (target === 'server' && !server) return t.skip('no PostgreSQL server here');
      const snapshot = readSnapshot(new URL(name.replace('.tar.gz', '.json.br'), fixtures));
      const url = target === 'server' && server ? await freshDatabase(server) : '';
      const folder = filesFolder();
      const totem = async (...args: string[]) => {
        const env = { ...cleanEnvironment(), DATABASE_URL: url };
        const command = [program, ...args, '--data', folder, '--json'];
        return JSON.parse((await promisify(execFile)(process.execPath, command, { env })).stdout);
      };

      await totem('restore', fileURLToPath(new URL(name, fixtures)));
      const source = url
        ? openServer(url)
        : await openPglite({ folder: join(folder, 'database'), template: null });
      try {
        assert.deepEqual(await lostRows(source, snapshot), []);
        const applied = await select<{ name: string }>(source, 'select name from totem.migration');
        assert.deepEqual(applied.map((one) => one.name).sort(), await migrationFiles());
      } finally {
        await source.close();
      }
      for (const [path, content] of Object.entries(snapshot.files))
        assert.equal(readFileSync(join(folder, 'files', path), 'base64'), content, path);

      const checkpoint = join(folder, 'checkpoint.json');
      writeFileSync(checkpoint, snapshot.checkpoint ?? '');
      assert.partialDeepStrictEqual(await totem('verify', '--checkpoint', checkpoint), {
        intact: true,
        records: { intact: true },
        definitions: { intact: true },
        checkpoint: { result: 'valid' },
      });
    });
