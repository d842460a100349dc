import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { type AppParts, contextOf, createApp } from '#app/app.ts';
import { loadExample } from '#app/example.ts';
import { listCohorts } from '#champions/public.ts';
import { verifyAll } from '#journal/public.ts';
import { nobody } from '#kit/context/viewer.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { migrate } from '#kit/db/migrate.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { cleanEnvironment, startApp } from '../browser/start-app.ts';
import { until } from '../crash/restart-under-traffic.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { memoryKeyFile } from '../harness/key-file.ts';
import { blankArchive } from '../harness/test-database.ts';
import { Visitor } from '../harness/visitor.ts';
import { worldOn } from '../harness/world.ts';
import { losses, read } from './answers.ts';
import { lostRows, postgresMajor, readSnapshot, restore } from './snapshot.ts';
import { assertSplit, splitLists } from './split-lists.ts';

const fixtures = new URL('fixtures/', import.meta.url);
const totem = fileURLToPath(new URL('../../bin/totem.mjs', import.meta.url));

/** That release did not store its home page, so it gets today's, whose history is on the territory's page. */
const movedTo: Readonly<Record<string, string>> = { '/': '/territoire', '/en': '/en/territoire' };

for (const name of readdirSync(fixtures).filter((one) => one.endsWith('.json.br'))) {
  const snapshot = readSnapshot(new URL(name, fixtures));
  const label = basename(name, '.json.br');
  const example = snapshot.content === 'example';
  const dataFolder = filesFolder();

  // On the clock of the snapshot, so that no deadline has passed and its sessions are still open.
  describe(label, () => {
    let source: ConnectionSource;
    let parts: AppParts;

    before(async () => {
      for (const [path, content] of Object.entries(snapshot.files)) {
        const file = join(dataFolder, 'files', path);
        mkdirSync(dirname(file), { recursive: true });
        writeFileSync(file, content, 'base64');
      }
      const template = await blankArchive();
      source = await openPglite({ folder: join(dataFolder, 'database'), template, unsynced: true });
      await restore(source, snapshot);
      await migrate(source, new Date(snapshot.takenAt));
      const world = worldOn(source, { example, sandbox: false });
      world.at(snapshot.takenAt);
      // Since format 2, a session opened from the local outbox works in demo mode only.
      const demo = example || snapshot.format !== undefined;
      parts = { ...world.parts, demo, files: createDiskStore(join(dataFolder, 'files')) };
      const author = { kind: 'system', id: 'example', mandateId: null } as const;
      if (example) await loadExample({ ...contextOf(parts, nobody), author }, () => {});
    });
    after(() => source.close());

    test(`${label}: the embedded PostgreSQL has the major version that wrote the data folder`, async () => {
      assert.equal(await postgresMajor(source), snapshot.postgres);
    });

    test(`${label}: every row keeps the value of every column`, async () => {
      assert.deepEqual(await lostRows(source, snapshot), []);
    });

    test(`${label}: the records are intact, and what the upgrade sealed bears its date`, async () => {
      const { records } = await verifyAll(contextOf(parts, nobody));
      assert.partialDeepStrictEqual(records, { intact: true, faults: [] });
      // Format 1 had no seals. Later formats get such an entry only when a migration seals more of their columns.
      if (!snapshot.format || records?.sealedAsFound.length)
        assert.deepEqual(new Set(records?.sealedAsFound), new Set([snapshot.takenAt]));
      assert.ok(records && records.rows > 100 && records.files !== null && records.files >= 3);
    });

    test(`${label}: every uploaded file is found by its hash, byte for byte`, async () => {
      assert.ok(Object.keys(snapshot.files).length >= 3);
      for (const [path, content] of Object.entries(snapshot.files)) {
        const bytes = await new Response(await parts.files.get(basename(path))).arrayBuffer();
        assert.equal(Buffer.from(bytes).toString('base64'), content, path);
      }
    });

    if (snapshot.format)
      test(`${label}: each cohort recomputes to the published list, and each credential is valid`, async () => {
        const visitor = new Visitor(createApp(parts));
        const cohorts = await listCohorts({ db: contextOf(parts, nobody).db });
        assert.ok(cohorts.length >= (example ? 1 : 2));
        for (const { slug } of cohorts)
          assert.match(
            (await visitor.get(`/champions/cohortes/${slug}/verification`)).text,
            /identique à la liste publiée.*correspondent à l’empreinte publiée/,
          );
        const credentials = snapshot.answers.filter(({ path }) => path.endsWith('/attestation.json'));
        assert.ok(credentials.length >= 2);
        for (const { path, data } of credentials) {
          const body = new FormData();
          body.set('text', JSON.stringify(data));
          const answer = await visitor.raw('/en/attestations', { method: 'POST', body });
          assert.match(await answer.text(), /Valid credential/, path);
        }
      });

    test(`${label}: pages, exports and downloads give what they gave`, async () => {
      const visitor = new Visitor(createApp(parts));
      const lost: string[] = [];
      const split = snapshot.answers.filter(
        ({ path }) => label === '2431bf4-own' && splitLists.includes(path),
      );
      for (const answer of split) await assertSplit(visitor, answer);
      for (const { path, cookie, shows = [], data } of snapshot.answers.filter(
        (one) => !split.includes(one),
      )) {
        const now = await read(visitor, path, cookie);
        const moved = label === '2431bf4-example' ? movedTo[path] : undefined;
        const pages = moved ? [now, await read(visitor, moved, cookie)] : [now];
        const text = pages.map((one) => one.page?.root.structuredText.replace(/\s+/g, ' ') ?? '').join(' ');
        const missing = [...shows.filter((one) => !text.includes(one)), ...losses(data, now.data)];
        if (now.status !== 200) lost.push(`${path}: status ${now.status}`);
        else lost.push(...missing.slice(0, 12).map((one) => `${path}: ${one}`));
      }
      assert.deepEqual(lost, []);
    });
  });

  test(`${label}: totem start serves the upgraded folder, and totem verify passes`, async () => {
    if (snapshot.format)
      writeFileSync(join(dataFolder, 'signing-keys.json'), `${await memoryKeyFile().read()}`);
    const app = await startApp({ dataFolder });
    try {
      assert.equal((await fetch(app.url, { redirect: 'manual' })).status, 200);
      // A label recorded by the release gets its credential.
      const bundle = `${app.url}/attestations/label_digital-grenoble-2014/2/lot.json`;
      if (example) await until(async () => (await fetch(bundle)).ok);
      if (label === 'bd009a60-own') {
        const actors = await (await fetch(`${app.url}/territoires/cornouaille-tech/acteurs.csv`)).text();
        // The release stored these two under the districts 75112 and 69383.
        assert.match(actors, /Bercy Capteurs.*\b75056\b/);
        assert.match(actors, /Guillotière Données.*\b69123\b/);
      }
      const command = [totem, 'verify', '--json', '--data', dataFolder];
      const { stdout } = await promisify(execFile)(process.execPath, command, { env: cleanEnvironment() });
      const verdict = JSON.parse(stdout);
      assert.equal(verdict.intact, true, stdout);
      const journal = snapshot.tables.find((table) => table.name === 'journal.entry');
      assert.ok(journal && verdict.rows >= journal.rows.length, stdout);
    } finally {
      await app.stop();
    }
  });
}
