import assert from 'node:assert/strict';
import { test } from 'node:test';
import { filesFolder } from '../harness/files-folder.ts';
import { deliveredMail } from '../harness/sent-mail.ts';
import { storedRow } from '../harness/stored.ts';
import { tablesWith } from '../harness/tables-with.ts';
import { fixture, lostRows, readSnapshot } from './snapshot.ts';
import { upgraded } from './upgraded.ts';

const line = 'Voici les nouvelles du mois, dans un long paragraphe que chacun reçoit.';

test('the messages of a mailing that 0.10 stored share their text, and leave with it whole', async (t) => {
  const snapshot = readSnapshot(fixture('88e26ce64-people-2.json.br'));
  const tableOf = (name: string) => snapshot.tables.find((one) => one.name === name) ?? assert.fail(name);
  const { columns, rows } = tableOf('people.outbox_message');
  const at = snapshot.takenAt;
  const common = {
    mailing_id: tableOf('people.mailing').rows[0]?.[0] ?? assert.fail('no mailing'),
    subject: 'Longue lettre',
    state: 'waiting',
    created_at: at,
    next_attempt_at: at,
    attempts: '0',
    ...Object.fromEntries(['confidential', 'bulk', 'paused', 'unsubscribed'].map((name) => [name, 'false'])),
  };
  const before = { ...snapshot, tables: [structuredClone(tableOf('people.outbox_message'))] };
  for (const name of ['Ana', 'Léo']) {
    const body = `Bonjour ${name},\n\n${line}\n\nÀ bientôt.`;
    const values = {
      ...common,
      id: crypto.randomUUID(),
      recipient: `${name}@a.invalid`,
      body,
      kept_text: body,
    };
    rows.push(columns.map((column) => values[column.name] ?? null));
  }
  const failed = {
    ...common,
    id: crypto.randomUUID(),
    recipient: 'b@a.invalid',
    body: 'Texte',
    mailing_id: null,
  };
  rows.push(
    columns.map(({ name }) => ({ ...failed, state: 'given_up', last_error: 'Refusé' })[name] ?? null),
  );
  const world = await upgraded(snapshot, filesFolder());
  t.after(() => world.source.close());

  assert.deepEqual(await lostRows(world.source, before), []);
  assert.deepEqual(await tablesWith(world, 'un long paragraphe'), ['people.mailing']);
  assert.equal((await storedRow(world, 'people.outbox_message', { id: failed.id }))['failure'], 'temporary');
  const sent = [...(await deliveredMail(world)), ...(await deliveredMail(world))];
  const letter = sent.find((one) => one.to === 'Léo@a.invalid');
  assert.ok(letter?.text.startsWith(`Bonjour Léo,\n\n${line}\n\nÀ bientôt.`), letter?.text);
});
