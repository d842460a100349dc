import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { headcountField } from '#register/team-table/table/headcount.rules.ts';
import { apiAs } from '../../../test/harness/api-client.ts';
import { applied, leadInGrenoble, previewed } from '../../../test/harness/list-versions.ts';
import { rowsOf, save, undo } from '../../../test/harness/table-steps.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';

async function withFourHeadcounts(world: World): Promise<Visitor> {
  const lead = await leadInGrenoble(world);
  const rows = ['Abrelo', 'Gravix', 'Molvia', 'Ubrac'].map((name, at) => `${name};PME;Meylan;${at + 11}`);
  await applied(
    lead,
    await previewed(lead, ['Nom;Type;Ville;Effectif 2025', ...rows].join('\n'), 'liste.csv'),
  );
  return lead;
}

async function published(world: World, file: 'chiffres' | 'faits-entreprises'): Promise<string[]> {
  const { body } = await world.visitor().get(`/acteurs/${file}.csv`);
  const rows: Record<string, string>[] = parse(body, {
    bom: true,
    columns: true,
    delimiter: /[;,]/.exec(body)?.[0],
  });
  return rows.map((row) => `${row['actor']} ${row['number'] ?? row['value']}`);
}

onPeople('a headcount that is corrected in the table keeps its row in the figures', async (world) => {
  const lead = await withFourHeadcounts(world);
  const [, gravix] = await rowsOf(lead);
  const saved = await save(lead, [gravix, { [headcountField(2025).key]: '40' }]);
  assert.deepEqual(await published(world, 'chiffres'), ['abrelo 11', 'gravix 40', 'molvia 13', 'ubrac 14']);
  assert.ok((await published(world, 'faits-entreprises')).includes('gravix 40'));
  await undo(lead, saved);
  assert.deepEqual(await published(world, 'chiffres'), ['abrelo 11', 'gravix 12', 'molvia 13', 'ubrac 14']);
});

onPeople('the API corrects and withdraws an imported headcount', async (world) => {
  await withFourHeadcounts(world);
  const api = await apiAs(world, 'territory-lead');
  const facts = (await api.all('/facts')).sort((a, b) => a.number - b.number);
  const [abrelo, gravix, molvia, ubrac] = facts.map(({ id }) => `/facts/${id}`);
  assert.equal((await api.send('PATCH', abrelo, { number: -1 })).status, 422);
  const corrected = await api.done('PATCH', abrelo, { number: 1200 });
  assert.partialDeepStrictEqual(corrected, { number: 1200, date: '2025', source: facts[0].source });
  assert.equal((await api.done('GET', abrelo)).id, corrected.id);
  await api.done('PATCH', gravix, { number: 22 });
  await api.done('DELETE', gravix);
  await api.done('PATCH', molvia, { confidential: true });
  assert.equal((await api.done('PATCH', molvia, { number: 23 })).confidential, true);
  assert.deepEqual(await published(world, 'chiffres'), ['abrelo 1200', 'ubrac 14']);
  await api.done('PATCH', ubrac, { date: '2024' });
  const left = (await api.all('/facts')).map(({ date, number }) => `${date} ${number}`);
  assert.deepEqual(left.sort(), ['2024 14', '2025 1200', '2025 23']);
});
