import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, test } from 'node:test';
import { exampleId, sha256 } from '#kit/base/ids.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { publishRegister } from '#register/observatory/open-data/actions.ts';
import { listVersions } from '#register/observatory/open-data/queries.ts';
import { race, serverWorld } from './server-world.ts';

const world = await serverWorld();
after(() => world?.close());
const skip = world ? false : 'no PostgreSQL server here';

const acting = {
  id: exampleId('mandate/territory-lead'),
  role: 'territory_lead',
  organisationId: randomUUID(),
  organisationSlug: 'essai',
  organisationName: 'Essai',
} as const;
const lead: Viewer = { personId: randomUUID(), name: 'Essai', acting, mandates: [acting] };

test('ten people who publish one register at once make one version', { skip }, async () => {
  assert.ok(world);
  const { ctx } = world;
  const bytes = new TextEncoder().encode('slug\r\nessai\r\n');
  const file = {
    name: 'acteurs.csv',
    mediaType: 'text/csv',
    size: bytes.length,
    sha256: sha256(bytes),
    open: () => new Blob([bytes]).stream(),
  };
  const drawn = {
    actors: 1,
    relations: 0,
    files: [file],
    describe: async () => ({ ...file, name: 'datapackage.json' }),
    close: async () => {},
  };
  const results = await race(10, () => publishRegister(ctx, lead, randomUUID(), async () => drawn));
  assert.equal(results.filter((one) => one.ok).length, 1);
  for (const one of results)
    if (!one.ok) assert.match(one.refusals[0]?.code ?? '', /^(ALREADY_DONE|NOTHING_NEW)$/);
  assert.deepEqual(
    (await listVersions(ctx)).map((version) => version.number),
    [1],
  );
});
