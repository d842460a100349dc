import assert from 'node:assert/strict';
import { exampleId, sha256 } from '#kit/base/ids.ts';
import { ApiClient, apiAs } from '../../../test/harness/api-client.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { territoryLead } from '../../../test/harness/territories.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { erasePerson } from '../privacy/actions.ts';
import { endDemo } from '../sign-in/operator.actions.ts';
import { tokenWords } from './messages.ts';
import { runTokenOrder } from './operator.actions.ts';
import { tokensPath } from './rules.ts';

async function makeToken(person: Visitor, fields: Record<string, string> = {}): Promise<string> {
  const form = (await person.get(tokensPath)).form(tokenWords.create.fr);
  const sent = { ...form.fields, name: 'Carte du site', ...fields };
  const token = (await person.post(form.action, sent)).root.querySelector('#token')?.text ?? '';
  assert.match(token, /^totem_[\w-]{43}$/);
  assert.ok(!(await person.post(form.action, sent)).body.includes('totem_'), 'shown once');
  return token;
}

const statusOf = async (api: ApiClient) => (await api.get('/actors')).status;

onPeople('a token is made, listed with its last use, and revoked on the account’s page', async (world) => {
  const person = await world.enter('mandate/territory-lead');
  assert.ok((await person.get('/mon-compte')).root.querySelector(`a[href="${tokensPath}"]`));
  assert.equal((await person.submit(await person.get(tokensPath), tokenWords.create.fr)).status, 422);
  const api = new ApiClient(world, await makeToken(person));
  assert.match((await person.get(tokensPath)).text, /Carte du site.*Lecture seule.*Jamais/s);
  assert.ok(
    !JSON.stringify(await sqlOn(world, 'table people.api_token')).includes(String(api.token).slice(6)),
  );
  const uses = [];
  for (const time of ['09:00:00', '09:00:59', '09:01:00']) {
    world.at(`2026-11-23T${time}Z`);
    assert.equal(await statusOf(api), 200);
    uses.push(...(await sqlOn(world, "select to_char(last_used_at, 'MI:SS') as at from people.api_token")));
  }
  assert.deepEqual(uses, [{ at: '00:00' }, { at: '00:00' }, { at: '01:00' }]);
  const list = await person.get(tokensPath);
  const form = list.root.querySelector('form[action$="/revocation"]');
  const action = form?.getAttribute('action') ?? '';
  await (await world.enter('mandate/administrator')).post(action, {});
  assert.equal(await statusOf(api), 200);
  assert.ok((await person.post(action, {})).text.includes(tokenWords.revoked.fr));
  assert.equal(await statusOf(api), 401);
  assert.deepEqual(
    await sqlOn(world, "select event from journal.entry where event like 'api_token.%' order by seq"),
    [{ event: 'api_token.created' }, { event: 'api_token.revoked' }],
  );
});

onPeople('a demo visitor’s token lasts a session, and works only in the demo', async (world) => {
  const api = new ApiClient(
    world,
    await makeToken(await world.enter('mandate/territory-lead'), { days: '365' }),
  );
  assert.equal(await statusOf(api), 200);
  assert.equal((await api.get('/actors', { 'x-forwarded-for': '192.0.2.1' })).status, 401);
  world.at('2026-11-23T21:00:00Z');
  assert.equal(await statusOf(api), 401);
  await endDemo(world.ctx);
  assert.deepEqual(await sqlOn(world, 'table people.api_token'), []);
});

onPeople('a token expires, and ends for good with its owner’s mandates', async (world) => {
  const [lead, editor] = [await apiAs(world, 'territory-lead'), await apiAs(world, 'territory-editor')];
  const mandate = exampleId('mandate/territory-editor');
  await sqlOn(world, "update people.mandate set ends_on = '2026-11-25' where id = $1", [mandate]);
  const grant = (role: string, from: string, until: string | null) =>
    sqlOn(
      world,
      `insert into people.mandate (id, person_id, organisation_id, role, starts_on, ends_on, granted_by)
        select gen_random_uuid(), (select person_id from people.mandate where id = $1), organisation_id, role, $3, $4, 'test'
        from people.mandate where role = $2 limit 1`,
      [mandate, role, from, until],
    );
  await grant('expert', '2026-11-25', '2026-11-27');
  await grant('territory_editor', '2026-11-28', null);
  const writes = [];
  for (const day of ['24', '25', '27', '28']) {
    world.at(`2026-11-${day}T09:00:00Z`);
    writes.push((await editor.send('POST', '/actors', { name: 'Acme', kind: 'startup' })).status);
  }
  assert.deepEqual(writes, [201, 403, 401, 401]);
  assert.equal(await statusOf(lead), 200);
  world.at('2026-12-23T09:00:00Z');
  assert.equal(await statusOf(lead), 401);
});

onPeople('a token is in its owner’s data, and is erased with them', async (world) => {
  const email = 'armor@totem-essai.fr';
  const person = await territoryLead(world, 'Armor', email);
  const made = await runTokenOrder(world.ctx, {
    action: 'create',
    email,
    name: 'Synchro',
    scope: 'write',
    days: 5,
  });
  assert.ok('token' in made);
  const api = new ApiClient(world, made.token);
  const added = await api.send(
    'POST',
    '/actors',
    { name: 'Acme', kind: 'startup' },
    { 'idempotency-key': 'k' },
  );
  assert.equal(added.body.territory, 'armor');
  const data = await (await person.raw('/mon-compte/donnees/export')).text();
  assert.match(data, /people\.api_token.*Synchro/s);
  assert.ok(!data.includes(sha256(made.token)));
  const [owner] = await sqlOn(world, 'select person_id as id from people.api_token');
  const viewer = {
    personId: 'x',
    name: null,
    acting: {
      id: 'x',
      role: 'administrator',
      organisationId: '',
      organisationSlug: '',
      organisationName: '',
    },
    mandates: [],
  } as const;
  assert.ok(
    (await erasePerson(world.ctx, viewer, { id: (owner as { id: string }).id, once: 'erasure-1' })).ok,
  );
  assert.equal(await statusOf(api), 401);
  assert.deepEqual(
    await sqlOn(world, 'select from people.api_token union all select from people.api_request'),
    [],
  );
});
