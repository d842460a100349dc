import assert from 'node:assert/strict';
import { after, mock } from 'node:test';
import { sql } from 'kysely';
import { createApp } from '#app/app.ts';
import { webhookSources } from '#app/webhook-sources.ts';
import { changeKey } from '#journal/checkpoints/keys.actions.ts';
import { exampleId } from '#kit/base/ids.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../test/harness/api-client.ts';
import { eraseAddress, publishEvent } from '../../../test/harness/community-steps.ts';
import { addDailyRecords } from '../../../test/harness/daily-records.ts';
import { addFact } from '../../../test/harness/fact-steps.ts';
import { confirmImport, judgeList } from '../../../test/harness/import-steps.ts';
import { rowNames } from '../../../test/harness/list-steps.ts';
import { mergeProfiles } from '../../../test/harness/merge-steps.ts';
import { roleMandates } from '../../../test/harness/role-mandates.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { addCohort } from '../../../test/harness/stored-cohort.ts';
import { territoryLead } from '../../../test/harness/territories.ts';
import { Visitor } from '../../../test/harness/visitor.ts';
import {
  addEndpoint,
  type Payload,
  type Received,
  secretOn,
  sendEndpoint,
  startReceiver,
  verified,
} from '../../../test/harness/webhook-receiver.ts';
import { onPeople, story, type World } from '../../../test/harness/world.ts';
import { changeWatcher } from './changes.actions.ts';
import { deleteExpiredWebhooks, deliverWebhooks } from './delivery.actions.ts';
import { failureWords, stoppedWords, webhookWords as w, webhookRefusals } from './messages.ts';
import { webhookPoster } from './post.gateway.ts';
import { dueEndpoints, endpointsInForce } from './queries.ts';
import { deliveriesPath, resources, resourcesOf, webhooksPath } from './rules.ts';
import { demoAccountsSend } from './tasks.ts';

const receiver = await startReceiver();
after(() => receiver.close());
const url = `http://receiver.invalid:${receiver.port}/totem`;
const post = webhookPoster({
  allowed: ['127.0.0.1'],
  stopped: new AbortController().signal,
  resolve: async () => [{ address: '127.0.0.1', family: 4 }],
});

function answerWith(status: number, headers = {}): void {
  receiver.answer = (response) => response.writeHead(status, headers).end('text of the answer');
}

/** Answers a function that plays one turn of the background job, and gives what the receiver got. */
function jobOf({ ctx, parts }: World): () => Promise<Received[]> {
  answerWith(204);
  const queueEvents = changeWatcher(ctx, webhookSources, (line) => assert.fail(JSON.stringify(line)));
  return async () => {
    const endpoints = await endpointsInForce(ctx, true);
    await queueEvents(endpoints);
    for (const endpoint of await dueEndpoints(ctx, endpoints))
      await deliverWebhooks(ctx, endpoint, { post, publicUrl: parts.publicUrl, log: () => {} });
    return receiver.requests.splice(0);
  };
}

/** The library checks the timestamp against the machine's clock. */
function verifiedIn({ ctx }: World, secret: string, request: Received | undefined): Payload {
  const clock = mock.method(Date, 'now', () => ctx.now().getTime());
  try {
    return verified(secret, request ?? assert.fail('nothing was received'));
  } finally {
    clock.mock.restore();
  }
}

const payloads = (requests: readonly Received[]): Payload[] => requests.map((one) => JSON.parse(one.body));
const types = (requests: readonly Received[]): string[] => payloads(requests).map((one) => one.type);
const says = (text: string, sentence: string): void => assert.ok(text.includes(sentence), text);

async function textsOf({ ctx }: World, table: string): Promise<string> {
  const { rows } = await sql<{ row: string }>`select t::text as row from ${sql.table(table)} as t`.execute(
    ctx.db,
  );
  return rows.map(({ row }) => row).join('\n');
}

onPeople(
  'a lead adds, tests, edits, pauses and deletes a webhook; its secret is shown once and stored nowhere',
  async (world) => {
    const [lead, turn] = [await world.enter('mandate/territory-lead'), jobOf(world)];
    assert.ok((await lead.get('/reglages')).root.querySelector(`a[href="${webhooksPath}"]`));
    const refused = await sendEndpoint(lead, receiver.url, []);
    assert.equal(refused.status, 422);
    says(refused.text, webhookRefusals.URL_NOT_ALLOWED.fr);
    says(refused.text, webhookRefusals.NO_RESOURCE.fr);
    const { path, secret } = await addEndpoint(lead, url, ['actor']);
    assert.match(secret, /^whsec_[\w+/]{43}=$/);
    says((await sendEndpoint(lead, url, ['actor'])).text, webhookRefusals.URL_TAKEN.fr);
    const sendTest = async () => lead.submit(await lead.get(path), w.test.fr);

    await sendTest();
    const [first] = await turn();
    assert.deepEqual(verifiedIn(world, secret, first), {
      type: 'webhook.test',
      timestamp: '2026-11-23T09:00:00.000Z',
      data: { id: path.split('/').at(-1) },
    });
    const journal = await textsOf(world, 'journal.entry');
    const kept = journal + (await textsOf(world, 'people.webhook_endpoint')) + (await lead.get(path)).body;
    assert.ok(journal.includes('webhook.created') && !journal.includes('receiver.invalid'));
    assert.ok(!kept.includes(secret.slice(6)));

    const second = secretOn(await lead.submit(await lead.get(`${path}/secret`), w.replaceSecret.fr));
    await sendTest();
    const [both] = await turn();
    for (const one of [secret, second]) assert.equal(verifiedIn(world, one, both).type, 'webhook.test');
    world.at('2026-11-24T09:00:01Z');
    const again = await world.enter('mandate/territory-lead');
    assert.ok((await changeKey(world.ctx, { kind: 'rotate' })).ok);
    await again.submit(await again.get(path), w.test.fr);
    const [rotated] = await turn();
    assert.equal(verifiedIn(world, second, rotated).type, 'webhook.test', 'a rotation keeps the secret');
    assert.throws(() => verifiedIn(world, secret, rotated), /No matching signature/);

    await saveForm(again, `${path}/modification`, { url: `${url}/2`, resources: 'event' });
    says((await again.submit(await again.get(path), w.pause.fr)).text, stoppedWords.paused.fr);
    await publishEvent(again, {});
    assert.deepEqual(await turn(), []);
    await again.submit(await again.get(path), w.resume.fr);
    const resumed = await turn();
    assert.deepEqual([types(resumed), resumed[0]?.path], [['event.created'], '/totem/2']);

    assert.ok((await changeKey(world.ctx, { kind: 'compromise', keyId: null, since: world.ctx.now() })).ok);
    await again.submit(await again.get(path), w.test.fr);
    assert.deepEqual(await turn(), []);
    says((await again.get(deliveriesPath)).text, failureWords.secret.fr);

    const office = await world.enter('mandate/programme-office');
    assert.equal((await office.get(path)).status, 404);
    assert.deepEqual(rowNames(await office.get(deliveriesPath)), []);
    says((await sendEndpoint(office, url, ['contact'])).text, webhookRefusals.RESOURCE_NOT_OFFERED.fr);
    assert.equal((await (await world.enter('mandate/territory-editor')).get(webhooksPath)).status, 403);
    await again.submit(await again.get(`${path}/suppression`), w.delete.fr);
    assert.equal(await textsOf(world, 'people.outbox_webhook'), '');
  },
);

onPeople(
  'a failure is retried under the same id, told to the owner, logged and replayed; 410 disables',
  async (world) => {
    const [lead, turn] = [await world.enter('mandate/territory-lead'), jobOf(world)];
    const { path, secret } = await addEndpoint(lead, url, ['event']);
    const task = w.task.fr(new URL(url).host);
    answerWith(503, { 'retry-after': '60' });
    await publishEvent(lead, {});
    const tried = await turn();
    world.at('2026-11-23T09:00:59Z');
    assert.deepEqual(await turn(), []);
    answerWith(302, { location: url });
    world.at('2026-11-23T09:01:00Z');
    tried.push(...(await turn()));
    assert.ok(!(await lead.get('/mon-espace')).text.includes(task));
    world.at('2026-11-23T09:31:00Z');
    tried.push(...(await turn()));
    assert.equal(tried.length, 3);
    assert.equal(new Set(tried.map((one) => one.headers['webhook-id'] + one.body)).size, 1);
    assert.equal(verifiedIn(world, secret, tried[2]).type, 'event.created');
    says((await lead.get('/mon-espace')).text, task);
    says(await textsOf(world, 'people.outbox_message'), task);
    const log = await lead.get(`${deliveriesPath}?etat=retrying`);
    says(log.text, 'HTTP 302');
    assert.ok(!log.text.includes('text of the answer'));
    assert.deepEqual(rowNames(await lead.get(`${deliveriesPath}?etat=sent`)), []);
    says((await lead.get(`${deliveriesPath}.csv?q=EVENT`)).body, tried[0]?.headers['webhook-id'] ?? '?');

    answerWith(200);
    const replay = log.root.querySelector('tbody form')?.getAttribute('action') ?? '';
    says((await lead.post(replay, { once: crypto.randomUUID() })).text, w.replayed.fr(1));
    assert.equal((await turn())[0]?.headers['webhook-id'], tried[0]?.headers['webhook-id']);
    assert.ok(!(await lead.get('/mon-espace')).text.includes(task));

    answerWith(410);
    await publishEvent(lead, { title: 'Deuxième café' });
    await lead.submit(await lead.get(`${deliveriesPath}/selection/renvoi?selection=tout`), w.replay.fr);
    assert.equal((await turn()).length, 1, 'nothing follows a 410');
    says((await lead.get(path)).text, 'code 410');
    says((await lead.get('/mon-espace')).text, task);
    answerWith(204);
    await lead.submit(await lead.get(path), w.resume.fr);
    assert.equal((await turn()).length, 2);

    world.at('2026-12-23T09:30:00Z');
    await deleteExpiredWebhooks(world.ctx);
    assert.notEqual(await textsOf(world, 'people.outbox_webhook'), '');
    world.at('2026-12-23T09:32:00Z');
    await runTask(world, 'retention.webhooks');
    assert.equal(await textsOf(world, 'people.outbox_webhook'), '');
  },
);

story(
  'each way of writing gives its events, once, with ids only, to its own territory and while the mandate lasts',
  async (world) => {
    const [lead, turn] = [await world.enter('mandate/territory-lead'), jobOf(world)];
    await addEndpoint(lead, url, resources);
    await addEndpoint(
      await territoryLead(world, 'Armor fictif', 'armor@exemple.invalid'),
      `${url}/armor`,
      resources,
    );
    const all: Received[] = [];
    const expect = async (...expected: string[]): Promise<Payload[]> => {
      const requests = await turn();
      all.push(...requests);
      assert.deepEqual(types(requests).sort(), expected.sort());
      return payloads(requests);
    };
    await expect();

    const draft = await judgeList(
      lead,
      'Nom;Ville;Type\nAtelier Zéphyr;Meylan;PME\nQuartz Fictif;Meylan;PME',
    );
    await expect();
    await confirmImport(lead, draft);
    const outdated = await endpointsInForce(world.ctx, true);
    await expect('actor.created', 'actor.created');
    // Another process, which read the endpoints before this one queued their events.
    await changeWatcher(world.ctx, webhookSources, () => {})(outdated);
    await expect();
    assert.equal((await saveForm(lead, '/acteurs/quartz-fictif/modifier', { name: '' })).status, 422);
    await expect();
    await lead.post(`${draft.path}/annulation`, { once: crypto.randomUUID() });
    await expect('actor.deleted', 'actor.deleted');

    await saveForm(lead, '/acteurs/soitec/modifier', { website: 'https://soitec.exemple.invalid' });
    const [edited] = await expect('actor.updated');
    await saveForm(lead, '/acteurs/soitec/contacts/nouveau', { email: 'ana@exemple.invalid' });
    await saveForm(lead, '/territoire/adherents/nouvelle', { organisation: 'Soitec' });
    await addFact(lead, 'soitec', 'headcount', { date: '2025', value: '12' });
    for (const { data } of await expect('contact.created', 'membership.created', 'fact.created'))
      assert.equal(data.actorId, edited?.data.id);
    await eraseAddress(world, 'ana@exemple.invalid');
    await expect('contact.deleted');
    await mergeProfiles(lead, ['soitec', 'minalogic'], 'Minalogic');
    const merged = await turn();
    assert.ok(types(merged).includes('fact.updated') && types(merged).includes('membership.updated'));
    assert.equal(payloads(merged).find((one) => one.type === 'actor.deleted')?.data.id, edited?.data.id);

    for (const { path, body } of [...all, ...merged]) {
      assert.equal(path, '/totem');
      assert.doesNotMatch(body, /soitec|minalogic|quartz|atelier|exemple/i);
    }

    await publishEvent(lead, {});
    await changeWatcher(world.ctx, webhookSources, () => {})(await endpointsInForce(world.ctx, true));
    await sql`update people.mandate set ends_on = '2026-11-23' where id = ${exampleId('mandate/territory-lead')}`.execute(
      world.parts.database,
    );
    await expect();
    await deleteExpiredWebhooks(world.ctx);
    assert.doesNotMatch(await textsOf(world, 'people.webhook_endpoint'), /\/totem,/);
  },
);

onPeople(
  'a public demo takes no webhook, and the example’s people send in a local demo only',
  async (world) => {
    await addEndpoint(await world.enter('mandate/territory-lead'), url, ['actor']);
    const visitor = new Visitor(createApp({ ...world.parts, publicDemo: true }));
    await visitor.post('/entrer-comme', { mandate: exampleId('mandate/territory-lead') });
    const refused = await visitor.post(`${webhooksPath}/nouveau`, { url: `${url}/2`, resources: 'actor' });
    assert.equal(refused.status, 422);
    says(refused.text, 'Cette démonstration est publique');
    const sending = async (mode: object) =>
      (await endpointsInForce(world.ctx, demoAccountsSend({ ...world.parts, example: true, ...mode })))
        .length;
    assert.deepEqual(
      [await sending({}), await sending({ publicDemo: true }), await sending({ demo: false })],
      [1, 0, 0],
    );
  },
);

story(
  'the url of each kind of event answers its owner’s token, and a record that they may not read leaves nothing',
  async (world) => {
    const [lead, turn] = [await world.enter('mandate/territory-lead'), jobOf(world)];
    await world
      .visitor()
      .post(`/agenda/${await publishEvent(lead, {})}`, { name: 'Ana', email: 'ana@exemple.invalid' });
    await saveForm(lead, '/acteurs/soitec/contacts/nouveau', { name: 'Ana Fictive' });
    await saveForm(lead, '/territoire/adherents/nouvelle', { organisation: 'Soitec' });
    await addFact(lead, 'soitec', 'headcount', { date: '2025', value: '12', confidential: 'yes' });
    await addCohort(world, ['soitec']);
    await addDailyRecords(world);
    const refusal = { email: 'ana@exemple.invalid', status: 'objected' };
    await (await apiAs(world, 'territory-lead')).done('POST', '/mail-statuses', refusal);
    const roles = ['territory_lead', 'programme_office', 'council_secretariat', 'fund_manager'] as const;
    for (const role of roles)
      await addEndpoint(
        await world.enter(`mandate/${roleMandates[role]}`),
        `${url}/${role}`,
        resourcesOf(role),
      );
    // The endpoints forget two records of each resource, which then come as new.
    await sql`delete from people.webhook_record where (endpoint_id, resource, record_id) in (
    select endpoint_id, resource, unnest(array[min(record_id), max(record_id)]) from people.webhook_record group by 1, 2)`.execute(
      world.parts.database,
    );
    // They also know of an application, still to be announced, that their owners may no longer read.
    await sql`with known as (insert into people.webhook_record select endpoint_id, resource, 'hidden', ''
      from people.webhook_subscription where resource = 'application' returning *)
    insert into people.outbox_webhook (id, endpoint_id, resource, type, record_id, identifiers, created_at, state, attempts, next_attempt_at)
    select gen_random_uuid(), endpoint_id, resource, 'application.updated', record_id, '{}', '2026-11-23', 'waiting', 0, '2026-11-23'
    from known`.execute(world.parts.database);
    const requests = await turn();
    assert.deepEqual(new Set(types(requests)), new Set(resources.map((one) => `${one}.created`)));
    for (const role of roles) {
      const api = await apiAs(world, roleMandates[role], 'read');
      for (const { data } of payloads(requests.filter((one) => one.path.endsWith(role))))
        assert.equal((await api.done('GET', data.url ?? '')).id, data.id, data.url);
    }
  },
);

story(
  'a change of visibility is an update for the territory’s own endpoint, and nothing for another’s',
  async (world) => {
    const [lead, turn] = [await world.enter('mandate/territory-lead'), jobOf(world)];
    await addEndpoint(lead, url, ['actor']);
    await addEndpoint(await territoryLead(world, 'Armor fictif', 'armor@exemple.invalid'), `${url}/armor`, [
      'actor',
    ]);
    await turn();
    await saveForm(lead, '/acteurs/nouveau', { name: 'Zéphyr', kind: 'sme', visibility: 'team' });
    const created = await turn();
    await saveForm(lead, '/acteurs/zephyr/modifier', { visibility: 'public' });
    const requests = [...created, ...(await turn())];
    assert.deepEqual(types(requests), ['actor.created', 'actor.updated']);
    assert.deepEqual(
      requests.map((one) => one.path),
      ['/totem', '/totem'],
    );
  },
);

onPeople('the scheduler finds a change, sends it, and tries again later after a failure', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await addEndpoint(lead, url, ['event']);
  await sql`update people.webhook_endpoint set url = ${receiver.url}`.execute(world.parts.database);
  await publishEvent(lead, {});
  const sentAt = async (time: string, status: number): Promise<string[]> => {
    world.at(`2026-11-23T${time}Z`);
    answerWith(status);
    await runTask(world, 'outbox.webhooks', { webhookAllow: ['127.0.0.1'] });
    return types(receiver.requests.splice(0));
  };
  assert.deepEqual(await sentAt('09:01', 500), ['event.created']);
  assert.deepEqual(await sentAt('10:00', 204), ['event.created']);
  assert.deepEqual(await sentAt('11:00', 204), []);
});
