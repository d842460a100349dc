// The example's people with nothing else but what stories wrote: never started, which would load the example over them.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { verifyAll } from '#journal/public.ts';
import { migrate } from '#kit/db/migrate.ts';
import { openServer } from '#kit/db/server-source.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { storedRows } from '../harness/stored.ts';
import type { World } from '../harness/world.ts';
import { freshDatabase, type PostgresServer, postgresServer } from '../postgres/server.ts';
import {
  createTables,
  fixture,
  lostRows,
  readSnapshot,
  restore,
  type Snapshot,
  writeFiles,
} from './snapshot.ts';
import { assertAnswers } from './upgrade-checks.ts';
import { upgraded, worldAt } from './upgraded.ts';

/** Up to 0.11, these sources were known by their titles. */
const sourceOrigins = {
  'Déclaration de l’acteur': 'declaration',
  'Demande d’ajout de l’entreprise': 'request',
  'Déduction à partir des mots-clés': 'inference',
};

/** Declares the tests of a release's `-people` fixtures. They run on the server if there is one, which is quicker. */
export async function testPeople(release: string, count: number): Promise<void> {
  const server = await postgresServer({ tuned: true });
  after(() => server?.stop());
  let template: string | undefined;
  const open = async (snapshot: Snapshot): Promise<World> => {
    if (!server) return upgraded(snapshot, filesFolder());
    template ??= await releasedDatabase(server, snapshot);
    return upgradedAt(await freshDatabase(server, template), snapshot);
  };
  for (let rank = 1; rank <= count; rank += 1) {
    const label = `${release}-people-${rank}`;
    test(`${label}: rows, seals and answers are kept`, async (t) => {
      const snapshot = readSnapshot(fixture(`${label}.json.br`));
      const world = await open(snapshot);
      t.after(() => world.source.close());
      assert.deepEqual(await lostRows(world.source, snapshot), []);
      assert.partialDeepStrictEqual(await verifyAll(world.ctx), { records: { intact: true, faults: [] } });
      for (const [title, origin] of Object.entries(sourceOrigins))
        for (const row of await storedRows(world, 'register.source', { title }))
          assert.equal(row['origin'], origin);
      const surveys = (await storedRows(world, 'register.campaign')).map((row) => row['title']);
      for (const row of await storedRows(world, 'register.source'))
        assert.equal(row['is_survey'], surveys.includes(row['title']));
      // A story changed the signing keys, whose file is not part of a snapshot.
      const answers = snapshot.answers.filter(({ path }) => !/(did|cles)\.json$/.test(path));
      await assertAnswers({ label, snapshot: { ...snapshot, answers }, world });
    });
  }
}

/** Answers the name of a database with the release's empty tables. */
async function releasedDatabase(server: PostgresServer, snapshot: Snapshot): Promise<string> {
  const url = await freshDatabase(server);
  const pool = openServer(url, { max: 1 });
  await createTables(pool, snapshot).finally(pool.close);
  return new URL(url).pathname.slice(1);
}

async function upgradedAt(url: string, snapshot: Snapshot): Promise<World> {
  const dataFolder = filesFolder();
  writeFiles(join(dataFolder, 'files'), snapshot);
  const source = openServer(url);
  await restore(source, snapshot);
  await migrate(source, new Date(snapshot.takenAt));
  return worldAt(snapshot, source, dataFolder);
}
