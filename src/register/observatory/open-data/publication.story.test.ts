import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { correctionWords } from '#evidence/corrections/messages.ts';
import { sha256 } from '#kit/base/ids.ts';
import { TemporaryFile } from '#kit/files/temporary-file.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import type { SeenPage } from '../../../../test/harness/visitor.ts';
import { onEmpty, story, type World } from '../../../../test/harness/world.ts';
import { versionWords } from './messages.ts';

const button = 'Publier la version du jour';

async function publish(world: World, mandate = 'mandate/territory-lead'): Promise<SeenPage> {
  const team = await world.enter(mandate);
  return team.submit(await team.get('/donnees/registre'), button);
}

async function rename(world: World, slug: string, name: string): Promise<void> {
  const connection = await world.source.acquire();
  await connection.query('update register.actor set name = $1 where slug = $2', [name, slug]);
  world.source.release(connection);
}

const files = [
  'acteurs.csv',
  'acteurs.json',
  'acteurs.geojson',
  'acteurs.parquet',
  'acteurs.schema.json',
  'relations.csv',
  'relations.json',
  'relations.parquet',
  'relations.schema.json',
  'acteurs-chiffres.csv',
  'acteurs-chiffres.json',
  'acteurs-chiffres.schema.json',
  'acteurs-lisezmoi.txt',
];

/** Figures have their addresses below those of the actors. */
const addressOf = (name: string) => `/${name.replace(/^acteurs-chiffres/, 'acteurs/chiffres')}`;

async function bytes(world: World, path: string): Promise<Buffer> {
  const response = await world.visitor().raw(path);
  assert.equal(response.status, 200, path);
  return Buffer.from(await response.arrayBuffer());
}

story(
  'the team publishes a version; each file is byte for byte what its own address served',
  async (world) => {
    const page = await publish(world);
    assert.equal(page.path, '/donnees/registre/1');
    assert.match(page.text, /Version 1, publiée le 23 novembre 2026/);
    assert.match(page.text, /Organisations : 159/);
    for (const name of files) {
      const kept = await bytes(world, `/donnees/registre/1/${name}`);
      assert.deepEqual(kept, await bytes(world, addressOf(name)), name);
      assert.ok(page.text.includes(sha256(kept)), name);
    }
    const journal = await world.visitor().get('/journal');
    assert.match(journal.text, /register\.published|registre/i);
  },
);

story(
  'the data package names each file with its print, its size, its schema, the licence and the sources',
  async (world) => {
    await publish(world, 'mandate/territory-editor');
    const pack = JSON.parse((await bytes(world, '/donnees/registre/1/datapackage.json')).toString('utf8'));
    assert.equal(pack.version, '1.0.0');
    assert.equal(pack.created, '2026-11-23T09:00:00.000Z');
    assert.equal(pack.licenses[0].name, 'etalab-2.0');
    assert.ok(pack.sources.length > 10);
    assert.ok(pack.attributions.some((text: string) => text.includes('Licence Ouverte 2.0')));
    assert.deepEqual(
      pack.resources.map((one: { path: string }) => one.path),
      files,
    );
    for (const { path, hash, bytes: size, schema } of pack.resources) {
      const kept = await bytes(world, `/donnees/registre/1/${path}`);
      assert.equal(hash, `sha256:${sha256(kept)}`);
      assert.equal(size, kept.byteLength);
      assert.equal(schema !== undefined, path.endsWith('.csv'), path);
    }
  },
);

story('a withdrawn version keeps its hashes and serves no file, until it is restored', async (world) => {
  const [team, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  const { path } = await publish(world);
  const hash = sha256(await bytes(world, `${path}/acteurs.csv`));
  const form = (await team.get(`${path}/retrait`)).form(correctionWords.withdraw);
  const done = await team.send(form, { reason: 'Prospects publiés par erreur' });
  (await visitor.get(path)).shows(versionWords.withdrawn, hash, 'Prospects publiés par erreur');
  for (const name of [...files, 'datapackage.json'])
    assert.equal((await visitor.get(`${path}/${name}`)).status, 404, name);
  assert.equal((await publish(world)).path, '/donnees/registre/2');
  await team.send(done.form(correctionWords.restore), { reason: 'Retirée à tort' });
  assert.equal(sha256(await bytes(world, `${path}/acteurs.csv`)), hash);
});

story(
  'an old version stays as it was when the register changes, and the new one says the change',
  async (world) => {
    await publish(world);
    const before = await bytes(world, '/donnees/registre/1/acteurs.csv');
    await rename(world, 'kalray', 'Kalray (essai)');
    world.at('2026-12-01T09:00:00Z');
    const second = await publish(world);
    assert.equal(second.path, '/donnees/registre/2');
    assert.deepEqual(await bytes(world, '/donnees/registre/1/acteurs.csv'), before);
    assert.ok(!before.toString('utf8').includes('Kalray (essai)'));
    assert.match(
      (await bytes(world, '/donnees/registre/2/acteurs.csv')).toString('utf8'),
      /Kalray \(essai\)/,
    );
    const list = await world.visitor().get('/en/donnees/registre');
    assert.deepEqual(
      list.root.querySelectorAll('main table tbody th').map((cell) => cell.text),
      ['Version 2', 'Version 1'],
    );
  },
);

story('nothing new is refused with a sentence, and the same submission publishes once', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const form = await team.get('/donnees/registre');
  assert.equal((await team.submit(form, button)).path, '/donnees/registre/1');
  const refused = await team.post('/donnees/registre', {});
  assert.equal(refused.status, 422);
  assert.match(refused.text, /Rien n’a changé depuis la dernière version/);
  await rename(world, 'kalray', 'Autre nom');
  // The first page sent again: its key was used, so nothing more is published.
  const again = await team.submit(form, button);
  assert.equal(again.path, '/donnees/registre');
  assert.equal((await world.visitor().raw('/donnees/registre/2')).status, 404);
});

story('above 2,000 actors, publishing an unchanged register opens its last version', async (world) => {
  const connection = await world.source.acquire();
  await connection.query(
    `insert into register.actor (id, slug, name, other_names, kind, domains, source_id, mark, state, territory_id)
    select gen_random_uuid(), 'copy-' || n, 'Copy ' || n, other_names, kind, domains, source_id, mark, state, territory_id
    from register.actor, generate_series(1, 1842) as n where slug = $1`,
    ['kalray'],
  );
  world.source.release(connection);
  const first = await publish(world);
  assert.match(first.text, /Organisations : 2\s001/);
  assert.doesNotMatch(first.text, /Rien n’a changé/);
  const again = await publish(world);
  assert.deepEqual([again.status, again.path], [200, '/donnees/registre/1?inchange=oui']);
  assert.match(again.text, /Rien n’a changé depuis la dernière version/);
  const lead = await world.enter('mandate/territory-lead');
  assert.equal((await lead.post('/donnees/registre', {})).status, 422, 'a program is still refused');
  await rename(world, 'kalray', 'Autre nom');
  assert.equal((await publish(world)).path, '/donnees/registre/2');
});

story('a write during a publication never makes two of its files disagree', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const { append } = TemporaryFile.prototype;
  /** `write` runs in each attempt, after the actors are read and before their links are. */
  const publishDuring = async (write: (attempt: number) => Promise<unknown>): Promise<SeenPage> => {
    let attempt = 0;
    const hook = mock.method(
      TemporaryFile.prototype,
      'append',
      async function (this: TemporaryFile, chunk: string | Uint8Array) {
        await append.call(this, chunk);
        // Of all that is saved, only the rows of actors have this key outside JSON.
        const isActors = chunk[0] === 0xff && Buffer.from(chunk).includes('relationCount');
        if (isActors) await write(++attempt);
      },
    );
    return lead.post('/donnees/registre', { once: crypto.randomUUID() }).finally(() => hook.mock.restore());
  };
  const renameTo = (name: string) => saveForm(lead, '/acteurs/soitec/modifier', { name });

  const refused = await publishDuring((attempt) => renameTo(`Soitec essai ${attempt}`));
  assert.equal(refused.status, 422);
  assert.ok(refused.text.includes(versionWords.REGISTER_CHANGING.fr), refused.text);
  assert.equal((await lead.raw('/donnees/registre/1')).status, 404);

  const first = await publishDuring(async (attempt) => attempt === 1 && renameTo('Soitec essai 9'));
  assert.equal(first.path, '/donnees/registre/1');
  for (const name of ['acteurs.csv', 'acteurs.json', 'acteurs.geojson', 'relations.csv']) {
    const text = (await bytes(world, `/donnees/registre/1/${name}`)).toString();
    assert.deepEqual([...new Set(text.match(/Soitec essai \d/g))], ['Soitec essai 9'], name);
  }

  await renameTo('Soitec');
  const second = await publishDuring((attempt) =>
    saveForm(lead, '/acteurs/soitec/contacts/nouveau', { name: `Contact fictif ${attempt}` }),
  );
  assert.equal(second.path, '/donnees/registre/2', 'writes that change no file do not prevent it');
});

story('others read, and do not publish', async (world) => {
  const visitor = world.visitor();
  const page = await visitor.get('/donnees/registre');
  assert.match(page.text, /Aucune version n’a encore été publiée/);
  assert.throws(() => page.form(button));
  assert.equal(
    (await visitor.post('/donnees/registre', { once: '12345678' })).path.startsWith('/connexion'),
    true,
  );
  const member = await world.enter('mandate/programme-office');
  assert.equal((await member.post('/donnees/registre', { once: '12345678' })).status, 403);
  for (const path of [
    '/donnees/registre/1',
    '/donnees/registre/0',
    '/donnees/registre/1e3',
    '/donnees/registre/99999999999',
  ])
    assert.equal((await visitor.raw(path)).status, 404, path);
  await publish(world);
  assert.equal((await visitor.raw('/donnees/registre/1/passwd')).status, 404);
  const file = await visitor.raw('/donnees/registre/1/acteurs.parquet');
  assert.equal(file.headers.get('access-control-allow-origin'), '*');
});

onEmpty('an empty instance has no version and says what one will be', async (world) => {
  const page = await world.visitor().get('/donnees/registre');
  assert.equal(page.status, 200);
  assert.match(page.text, /quand les données seront prêtes/);
});
