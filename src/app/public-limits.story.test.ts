import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formWords } from '#kit/forms/messages.ts';
import { createRateLimits, rateLimits } from '#kit/http/rate-limits.ts';
import { retrySentence } from '#kit/http/retry.ts';
import { asksAccount, openCall } from '../../test/harness/applying-steps.ts';
import { publishEvent } from '../../test/harness/community-steps.ts';
import { confirmImport, judgeList } from '../../test/harness/import-steps.ts';
import { sqlOn } from '../../test/harness/other-file.ts';
import { askToBeListed } from '../../test/harness/survey-steps.ts';
import { type SeenPage, Visitor } from '../../test/harness/visitor.ts';
import { onEmpty, onPeople, type World } from '../../test/harness/world.ts';
import { createServedApp } from './app.ts';
import { routes } from './routes.ts';

const hall = { key: '192.0.2.1', loopback: false };

/** Somebody behind the hall's address, on a site that sends mail. */
function visitorInHall(world: World): Visitor {
  const app = createServedApp({ ...world.parts, demo: false, smtp: true });
  return new Visitor((request) => app(request, { id: 'test', client: hall, route: '' }));
}

function assertWait(page: SeenPage, hours: number, typed: string): void {
  assert.deepEqual([page.status, page.headers.get('retry-after')], [429, String(hours * 3600)]);
  assert.ok(page.text.includes(retrySentence(hours * 3600, 'fr')), page.text);
  assert.equal(page.root.querySelector('.error-summary h2')?.text, formWords.waitTitle.fr);
  assert.ok(page.root.querySelector(`input[value="${typed}"]`));
}

test('300 people behind one address have three tries at every public form', async () => {
  const allowance = createRateLimits();
  for (const route of routes.filter(
    (one) => one.method === 'POST' && one.gate.kind === 'public' && !one.open,
  ))
    for (let sent = 0; sent < 900; sent++) assert.equal(await allowance(route, hall).spend(), 0, route.path);
});

onEmpty('a network over its limit is told the wait, and can send what was typed again', async (world) => {
  const visitor = visitorInHall(world);
  for (let sent = 0; sent < rateLimits.forms.points; sent++) await visitor.raw('/sortie', { method: 'POST' });
  const refused = await visitor.post('/en/sortie', { message: '<b>Hello</b>' });
  const seconds = Number(refused.headers.get('retry-after'));
  assert.ok(refused.status === 429 && seconds > 0 && seconds <= rateLimits.forms.duration);
  assert.ok(refused.text.includes(retrySentence(seconds, 'en')));
  const { action, fields } = refused.form('Send again');
  assert.deepEqual([action, fields], ['/en/sortie', { message: '<b>Hello</b>' }]);
});

onPeople('a mailbox has its own limit for each form, whether or not it is registered', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const [event, other] = [await publishEvent(lead, {}), await publishEvent(lead, { title: 'Atelier' })];
  const visitor = visitorInHall(world);
  const register = (id: string, email: string): Promise<SeenPage> =>
    visitor.post(`/agenda/${id}`, { name: 'Ana', email });
  await register(event, 'ana@exemple.invalid');
  world.at('2026-11-25T09:00:00Z');
  for (const email of ['ana@exemple.invalid', 'bob@exemple.invalid']) {
    for (const _ of [1, 2, 3, 4]) assert.equal((await register(event, email)).status, 200);
    assertWait(await register(event, email), 24, email);
    assert.equal((await register(other, email)).status, 200);
  }
});

onPeople(
  'a territory takes 1,000 requests a day on each form, then says when it takes more',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await confirmImport(lead, await judgeList(lead, 'Nom,Type\nAlgolab,PME\n'));
    const visitor = visitorInHall(world);
    const forms = {
      'register.submission': (email: string) => askToBeListed(visitor, { name: 'Bioxa', email }),
      'register.introduction': (email: string) =>
        visitor.post('/territoire/mise-en-relation?company=algolab', {
          company: 'algolab',
          author: 'Ana',
          message: 'Bonjour',
          email,
        }),
    };
    for (const [table, ask] of Object.entries(forms)) {
      world.at('2026-11-23T09:00:00Z');
      await ask('first@exemple.invalid');
      await copyRow(world, table, 998, `'id', md5(n::text)::uuid, 'request_id', md5(n::text)::uuid`);
      world.at('2026-11-23T12:00:00Z');
      assert.equal((await ask('second@exemple.invalid')).status, 200);
      assertWait(await ask('third@exemple.invalid'), 21, 'third@exemple.invalid');
      world.at('2026-11-24T09:00:00Z');
      assert.equal((await ask('third@exemple.invalid')).status, 200);
    }
  },
);

onEmpty('a call takes 2,000 unconfirmed sign-ups a day', async (world) => {
  await openCall(world);
  const visitor = visitorInHall(world);
  await asksAccount(visitor, 'first@ondine.invalid');
  await copyRow(
    world,
    'intake.sign_up',
    1998,
    `'id', md5(n::text)::uuid, 'token_hash', md5(n::text) || md5(n::text)`,
  );
  assert.equal((await asksAccount(visitor, 'second@ondine.invalid')).status, 200);
  assertWait(await asksAccount(visitor, 'third@ondine.invalid'), 24, 'third@ondine.invalid');
});

/** Copies the only row of a table, with these columns changed. */
async function copyRow(world: World, table: string, times: number, changes: string): Promise<void> {
  await sqlOn(
    world,
    `insert into ${table} select copy.* from ${table} as one, generate_series(1, ${times}) as n,
      jsonb_populate_record(one, jsonb_build_object(${changes})) as copy`,
  );
}
