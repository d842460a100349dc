import assert from 'node:assert/strict';
import { test } from 'node:test';
import { firstReceiptRoles, receiptRoles } from '#label/candidature/filing/receipt-roles.messages.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { pdfText, withoutPdftotext } from '../harness/pdf-text.ts';
import { fixture, readSnapshot, select } from './snapshot.ts';
import { upgraded } from './upgraded.ts';

test('a receipt names its depositor’s role as its release did', { skip: withoutPdftotext }, async (t) => {
  const snapshot = readSnapshot(fixture('27228120-own.json.br'));
  const world = await upgraded(snapshot, filesFolder());
  t.after(() => world.source.close());
  const { path, cookie } = snapshot.answers.find((one) => one.path.endsWith('/depots/1')) ?? assert.fail();
  const roleNames = async (): Promise<boolean[]> => {
    const response = await world.visitor().raw(`${path}/recepisse.pdf`, { headers: { cookie } });
    assert.equal(response.status, 200);
    const text = pdfText(new Uint8Array(await response.arrayBuffer()));
    return [firstReceiptRoles, receiptRoles].map((names) => text.includes(`${names.territory_lead?.fr}`));
  };
  assert.deepEqual(await roleNames(), [true, false]);

  // As on an instance that began with b8768ae6.
  await select(
    world.source,
    `update totem.migration set applied_at = (select applied_at from totem.migration order by name limit 1) where name < '0981'`,
  );
  await select(world.source, 'delete from people.issued_document');
  assert.deepEqual(await roleNames(), [false, true]);
});
