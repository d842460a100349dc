import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { type AppParts, createApp } from '#app/app.ts';
import { readCall } from '#cli/read-call.ts';
import { exampleId } from '#kit/base/ids.ts';
import { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { listMandates } from '../mandates/mandates.queries.ts';
import { listMessages } from '../outbox/queries.ts';
import { appointAdministrator, endDemo } from './operator.actions.ts';
import { requestSignInLink } from './session.actions.ts';

const lead = 'territory-lead@exemple.invalid';
const forwarded = { headers: { 'x-forwarded-for': '203.0.113.7' } };

function visitorOf(world: World, changes: Partial<AppParts>): Visitor {
  return new Visitor(createApp({ ...world.parts, ...changes }));
}

async function outboxLink(world: World, email: string): Promise<string> {
  await world.visitor().post('/connexion', { email });
  const box = await world.visitor().get('/boite-locale');
  return (
    box.root.querySelector('article a[href^="/connexion/"]')?.getAttribute('href') ?? assert.fail(box.text)
  );
}

test('a start is a demo when it is local or says --demo, and never with a mail server', () => {
  const cases: [string[], Record<string, string>, boolean][] = [
    [[], {}, true],
    [['--host', '::1'], {}, true],
    [['--host', '127.0.0.1'], { PUBLIC_URL: 'http://localhost:8080/' }, true],
    [['--host', '0.0.0.0'], {}, false],
    [[], { HOST: '' }, false],
    [[], { HOST: '::' }, false],
    [[], { PUBLIC_URL: 'https://localhost.example.org' }, false],
    [[], { PUBLIC_URL: 'totem.example.org' }, false],
    [['--demo'], { HOST: '0.0.0.0', PUBLIC_URL: 'https://totem.example.org' }, true],
    [['--demo'], { SMTP_URL: 'smtp://localhost' }, false],
  ];
  for (const [args, env, demo] of cases)
    assert.equal(readCall(['start', ...args], env).settings.demo, demo, JSON.stringify([args, env]));
});

onPeople('a forwarded request or a foreign host gets the demo only with --demo', async (world) => {
  const [local, open] = [world.visitor(), visitorOf(world, { publicDemo: true })];
  const body = new URLSearchParams({ mandate: exampleId('mandate/administrator') });
  assert.match((await local.get('/accessibilite')).body, /entrer-comme/);
  for (const name of ['host', 'forwarded', 'x-forwarded-host', 'x-real-ip', 'via', 'cf-connecting-ip']) {
    const headers = { [name]: 'totem.example.org' };
    for (const path of ['/entrer-comme', '/en/boite-locale']) {
      assert.equal((await local.raw(path, { headers })).status, 404, name);
      assert.equal((await open.raw(path, { headers })).status, 200, name);
    }
    assert.equal((await local.raw('/entrer-comme', { method: 'POST', body, headers })).status, 404);
    assert.doesNotMatch(await (await local.raw('/accessibilite', { headers })).text(), /entrer-comme/);
  }
});

onPeople('the outbox leaves out real accounts, and links asked for outside the demo', async (world) => {
  for (const email of ['anna@example.org', 'anna@exemple.invalid']) {
    await appointAdministrator(world.ctx, { email, name: 'Anna' });
    await world.visitor().post('/connexion', { email });
  }
  await visitorOf(world, { demo: false }).post('/connexion', { email: lead });
  assert.deepEqual(await listMessages(world.ctx, 50), []);
});

onPeople('demo sessions and outbox links end with the demo; a real session goes on', async (world) => {
  const [entered, linked, real] = [await world.enter('mandate/expert'), world.visitor(), world.visitor()];
  await linked.post(await outboxLink(world, lead), {});
  world.at('2026-11-23T09:01:00Z');
  const unused = await outboxLink(world, lead);
  await real.post(
    `/connexion/${await appointAdministrator(world.ctx, { email: 'anna@example.org', name: 'Anna' })}`,
    {},
  );
  const statuses = (init: RequestInit = {}): Promise<number[]> =>
    Promise.all([entered, linked, real].map(async (one) => (await one.raw('/mon-compte', init)).status));
  assert.deepEqual(await statuses(), [200, 200, 200]);
  assert.deepEqual(await statuses(forwarded), [303, 303, 200]);
  assert.equal((await visitorOf(world, { demo: false }).post(unused, {})).status, 404);
  await endDemo(world.ctx);
  assert.deepEqual(await statuses(), [303, 303, 200]);
  assert.equal((await world.visitor().post(unused, {})).status, 410);
});

const asAdministrator = {
  name: 'Camille',
  organisation: exampleId('organisation/instance'),
  role: 'administrator',
  starts: '2026-11-23',
};

onPeople(
  'the demo administrator neither sees, ends nor adds to the mandates of a real account',
  async (world) => {
    const email = 'anna@example.org';
    await appointAdministrator(world.ctx, { email, name: 'Anna Kerbrat' });
    const real = (await listMandates(world.ctx, null)).find((one) => one.email === email) ?? assert.fail();
    const demo = await world.enter('mandate/administrator');
    for (const path of ['/mandats?q=kerbrat', '/mandats.csv', '/mandats/selection/courriel?selection=tout'])
      assert.doesNotMatch((await demo.get(path)).text, /Kerbrat/, path);
    assert.equal((await demo.get(`/mandats/${real.id}`)).status, 404);
    assert.equal((await demo.post(`/mandats/${real.id}/fin`, { day: '2026-11-23' })).status, 404);
    assert.match(
      (await demo.post('/mandats/nouveau', { ...asAdministrator, email })).text,
      /saisissez une adresse fictive/,
    );
    assert.equal(
      (await demo.post('/mandats/nouveau', { ...asAdministrator, email: 'camille@exemple.fr' })).status,
      200,
    );
    assert.deepEqual(await endDemo(world.ctx), ['camille@exemple.fr']);
  },
);

onPeople('a visitor of a public demo cannot tie an account to a real address', async (world) => {
  const stranger = visitorOf(world, { publicDemo: true });
  await stranger.post('/entrer-comme', { mandate: exampleId('mandate/administrator') });
  const fields = { ...asAdministrator, person: 'Camille', kind: 'instance', email: 'camille@exemple.fr' };
  for (const path of ['/mandats/nouveau', '/mandats/organisation', '/mon-compte'])
    assert.match((await stranger.post(path, fields)).text, /saisissez une adresse fictive/, path);
  assert.equal(
    (await stranger.post('/mandats/nouveau', { ...fields, email: 'camille@exemple.invalid' })).status,
    200,
  );
});

onPeople('the migration finds the sessions and links that an earlier demo handed out', async (world) => {
  const email = 'anna@example.org';
  const [entered, printed, leaked] = [await world.enter('mandate/expert'), world.visitor(), world.visitor()];
  await printed.post(`/connexion/${await appointAdministrator(world.ctx, { email, name: 'Anna' })}`, {});
  world.at('2026-11-23T09:01:00Z');
  const links: string[] = [];
  const linkHref = (token: string): string => {
    links.push(`/connexion/${token}`);
    return token;
  };
  for (const lang of ['fr', 'en'] as const)
    await requestSignInLink(world.ctx, { email, lang, returnPath: '/mon-compte', linkHref });
  const [used = '', unused = ''] = links;
  assert.equal((await leaked.post(used, {})).path, '/mon-compte');
  const connection = await world.source.acquire();
  await connection.exec(`insert into totem.instance (content, created_at) values ('example', now());
    alter table people.session drop demo; alter table people.sign_in_link drop demo;
    alter table people.outbox_message drop confidential;
    ${readFileSync(new URL('../../../migrations/0161-people-demo-sessions.sql', import.meta.url), 'utf8')}`);
  world.source.release(connection);
  assert.equal((await entered.raw('/mon-compte')).status, 200);
  assert.equal((await entered.raw('/mon-compte', forwarded)).status, 303);
  assert.equal((await printed.raw('/mon-compte', forwarded)).status, 200);
  assert.equal((await leaked.raw('/mon-compte')).status, 303);
  assert.equal((await leaked.post(unused, {})).status, 404);
});

onPeople('a change of address is confirmed through the outbox for a demo account only', async (world) => {
  const [demo, real] = [await world.enter('mandate/expert'), world.visitor()];
  await real.post(
    `/connexion/${await appointAdministrator(world.ctx, { email: 'anna@example.org', name: 'Anna' })}`,
    {},
  );
  await real.post('/mon-compte', { name: 'Anna', email: 'kerbrat@example.org' });
  await demo.post('/mon-compte', { name: 'Camille', email: 'camille@exemple.invalid' });
  const links = (await demo.get('/boite-locale')).root.querySelectorAll('article a');
  assert.equal(links.length, 1);
  const account = await demo.post(links[0]?.getAttribute('href') ?? '', {});
  assert.equal(account.form('Enregistrer').fields['email'], 'camille@exemple.invalid');
});

onPeople('an account made in the demo leaves it once the operator appoints it', async (world) => {
  const email = 'camille@example.org';
  await (await world.enter('mandate/administrator')).post('/mandats/nouveau', { ...asAdministrator, email });
  const squatter = world.visitor();
  assert.equal((await squatter.post(await outboxLink(world, email), {})).path, '/mon-espace');
  await appointAdministrator(world.ctx, { email, name: 'Camille' });
  assert.equal((await squatter.raw('/mon-compte')).status, 303);
  assert.deepEqual(await listMessages(world.ctx, 50), []);
});
