import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { fileRehearsal } from '../../../test/harness/filed-candidature.ts';
import { rowsIn } from '../../../test/harness/list-steps.ts';
import { tablesWith } from '../../../test/harness/tables-with.ts';
import { territoryLead } from '../../../test/harness/territories.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { story } from '../../../test/harness/world.ts';

async function archive(lead: Visitor) {
  const response = await lead.raw('/territoire/donnees', { method: 'POST', body: new URLSearchParams() });
  assert.equal(response.status, 200);
  const files = Object.entries(unzipSync(new Uint8Array(await response.arrayBuffer())));
  const texts: Record<string, string> = {};
  for (const [name, bytes] of files)
    texts[name] = name.endsWith('.xlsx') ? (await rowsIn(bytes)).join('\n') : Buffer.from(bytes).toString();
  return texts;
}

story('a lead downloads all the data of their territory, and no other’s', async (world) => {
  const lead = await fileRehearsal(world);
  await saveForm(lead, '/acteurs/soitec/contacts/nouveau', { name: 'Zoé (fictive)' });
  await saveForm(lead, '/acteurs/soitec/notes/nouvelle', { body: 'Rappeler' });
  const files = await archive(lead);
  assert.match(files['organisations.xlsx'] ?? '', /Soitec/);
  assert.match(files['contacts.xlsx'] ?? '', /Zoé/);
  assert.match(files['notes.csv'] ?? '', /soitec.*Rappeler/);
  assert.ok(String(files['faits.csv']).length > String(files['faits-publics.csv']).length);
  for (const folder of ['logos/', 'candidatures/'])
    assert.ok(
      Object.keys(files).some((name) => name.startsWith(folder)),
      folder,
    );
  assert.ok(
    JSON.parse(files['candidatures/digital-grenoble-repetition/brouillon.json'] ?? '').answers.length > 0,
  );
  assert.deepEqual(await tablesWith(world, 'territory.downloaded'), ['journal.entry']);
  const other = await archive(await territoryLead(world, 'Armor', 'lead@armor.invalid'));
  assert.doesNotMatch(JSON.stringify(other), /soitec|grenobl|fictive|Rappeler/i);
});
