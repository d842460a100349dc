import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { test } from 'node:test';
import { setTimeout as wait } from 'node:timers/promises';
import { exampleId } from '#kit/base/ids.ts';
import { dataFolderOf, startApp } from '../browser/start-app.ts';
import { saveForm } from '../harness/actor-steps.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import { addEndpoint, type Payload, startReceiver, verified } from '../harness/webhook-receiver.ts';

async function until(what: string, isDone: () => boolean): Promise<void> {
  for (let turn = 0; turn < 1500 && !isDone(); turn += 1) await wait(20);
  assert.ok(isDone(), what);
}

test('a receiver with the reference library gets each event after a kill -9, and rejects an altered one', async (t) => {
  const [receiver, silent] = [await startReceiver(), await startReceiver()];
  const options = { dataFolder: dataFolderOf('crash-webhooks'), env: { TOTEM_WEBHOOK_ALLOW: '127.0.0.1' } };
  let app = await startApp(options);
  t.after(async () => {
    await app.kill9();
    for (const one of [receiver, silent]) one.close();
    rmSync(options.dataFolder, { recursive: true, force: true });
  });
  const lead = visitorAt(app.url);
  await lead.post('/entrer-comme', { mandate: exampleId('mandate/territory-lead') });
  await addEndpoint(lead, silent.url, ['contact']);
  const { secret } = await addEndpoint(lead, receiver.url, ['contact']);
  const addContact = async (name: string): Promise<void> => {
    const saved = await saveForm(lead, '/acteurs/soitec/contacts/nouveau', { name });
    assert.ok(saved.status === 200 && saved.text.includes(name), saved.text);
  };

  // At the kill, one event is being sent, one waits behind it, and the last has just been written.
  silent.answer = () => {};
  receiver.answer = () => {};
  await addContact('Ana Fictive');
  await addContact('Bruno Fictif');
  await until('a first request to each', () => receiver.requests.length > 0 && silent.requests.length > 0);
  await addContact('Chloé Fictive');
  await app.kill9();
  const [interrupted] = receiver.requests.splice(0);

  const accepted = new Map<string | undefined, Payload>();
  receiver.answer = (response, request) => {
    try {
      accepted.set(request.headers['webhook-id'], verified(secret, request));
      response.writeHead(204).end();
    } catch {
      response.writeHead(400).end();
    }
  };
  app = await startApp(options);
  await until('three events', () => accepted.size >= 3);
  assert.deepEqual(
    [...accepted.values()].map((one) => one.type),
    Array(3).fill('contact.created'),
  );
  assert.equal(new Set([...accepted.values()].map((one) => one.data.id)).size, 3);
  assert.ok(accepted.has(interrupted?.headers['webhook-id']), 'the interrupted one keeps its id');
  await until('the other endpoint is tried again', () => silent.requests.length > 1);
  assert.equal(
    silent.requests.length,
    2,
    'the other endpoint still waits for an answer, and delayed nothing',
  );

  const { headers, body } = receiver.requests[0] ?? assert.fail();
  const signed = Object.entries(headers).filter(([name]) => name.startsWith('webhook-'));
  const resend = async (text: string) =>
    (await fetch(receiver.url, { method: 'POST', headers: signed, body: text })).status;
  assert.deepEqual([await resend(body), await resend(body.replace('created', 'deleted'))], [204, 400]);
  await app.stop();
  assert.ok(!app.log().includes(secret));
});
