// Long lists that the replay of the stories' forms cannot build: valid ones, ranges, nested counts, and the API's.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { z } from 'zod';
import { seatNumbersIn } from '#council/desks/form-reading.page.ts';
import { readJsonFields } from '#kit/api/input.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import { type Form, formOf, formValuesMax } from '#kit/http/form.ts';
import { announcesTooManyRows } from '#label/call/call-editor/draft-form.rules.ts';
import { differenceBudget, textDifference } from '#label/core/text-difference.rules.ts';
import { readTerritories } from '#label/model/territory.rules.ts';
import { choicesMax, typedChoices, withChoices } from '#register/actors/fields/names.rules.ts';
import { everyTerritory } from '#register/actors/places/territory-codes.rules.ts';
import { saveForm } from '../../test/harness/actor-steps.ts';
import { countWork } from '../../test/harness/count-work.ts';
import { confirmImport, judgeList } from '../../test/harness/import-steps.ts';
import { sqlOn } from '../../test/harness/other-file.ts';
import { onEmpty, onPeople } from '../../test/harness/world.ts';

function listOf(length: number, item: (rank: number) => string): string[] {
  return Array.from({ length }, (_, rank) => item(rank));
}

function formWith(values: Readonly<Record<string, string | number | readonly string[]>>): Form {
  const pairs = Object.entries(values).flatMap(([name, value]) =>
    [value].flat().map((one): [string, string] => [name, String(one)]),
  );
  return formOf(new URLSearchParams(pairs));
}

test('pasted choices are read no further than the limit, and repeats do not count', async () => {
  const names = listOf(5000, (rank) => `Choix ${rank}`);
  assert.equal(typedChoices(names.join('\n')).length, choicesMax + 1);
  assert.deepEqual(typedChoices('Été\n\nete\nHiver\n'.repeat(5000)), ['Été', 'Hiver']);
  const { steps, result } = await countWork(null, () => withChoices([], names));
  assert.ok(result.length === 5000 && steps < 10 * 5000, `${steps} steps`);
});

test('5,000 communes are accepted as a territory, less those of a department among them', async () => {
  const communes = everyTerritory()
    .filter((one) => one.kind === 'commune')
    .slice(0, 5000);
  const codes = communes.map((one) => one.code);
  const { steps, result } = await countWork(null, () => readTerritories([...codes, '01'].join('\n')));
  assert.deepEqual(result.ok && result.value.map((one) => one.code), [
    ...codes.filter((code) => !code.startsWith('01')),
    '01',
  ]);
  assert.ok(steps < 50 * 5000, `${steps} steps`);
});

test('ranges and counts are checked before they are expanded', () => {
  assert.equal(seatNumbersIn(formWith({ seats: listOf(1000, (rank) => String(rank + 1)) })).length, 1000);
  assert.deepEqual(seatNumbersIn(formWith({ seats: '1-999' })), [0]);
  const counts = Object.fromEntries(
    listOf(200, (rank) => `rules.${rank}.values.count`).map((name) => [name, 200]),
  );
  assert.equal(announcesTooManyRows(formWith({ 'rules.count': 200 })), false);
  assert.equal(announcesTooManyRows(formWith({ 'rules.count': 200, ...counts })), true);
});

test('nothing reads a text past its limit, and the API reports only the first faults of a list', () => {
  const read = new FormReader(formWith({ name: 'a'.repeat(500_000) }));
  assert.deepEqual([read.text('name', 100).length, read.result(null).ok], [101, false]);
  const { faults } = readJsonFields(
    z.object({ names: z.array(z.number()) }),
    { names: listOf(1000, String) },
    [],
    'en',
  );
  assert.equal(faults.length, 100);
});

test('the texts of one comparison share a budget, past which they are compared whole', () => {
  const [before, after] = ['a', 'b'].map((word) => listOf(400, (rank) => `et ${word}${rank}`).join(' '));
  const budget = differenceBudget();
  const compared = listOf(30, String).map(() => textDifference(before ?? '', after ?? '', budget));
  assert.ok((compared[0]?.length ?? 0) > 400);
  assert.deepEqual(compared.at(-1), [
    { kind: 'removed', text: before },
    { kind: 'added', text: after },
  ]);
});

onEmpty('a form with too many values is refused before it is read', async (world) => {
  const body = new URLSearchParams('a&'.repeat(formValuesMax + 1));
  assert.equal((await world.visitor().raw('/connexion', { method: 'POST', body })).status, 413);
});

onPeople('2,000 other names are stored, then replaced, without comparing each with all', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(lead, await judgeList(lead, 'Nom,Type\nAlgolab,PME\n'));
  const save = (names: string[]): Promise<unknown> =>
    saveForm(lead, '/acteurs/algolab/modifier', { other_names: names.join('\n') });
  await save(['Algo']);
  for (const word of ['Algo', 'Labo']) {
    const names = listOf(2000, (rank) => `${word} ${rank}`);
    const { steps } = await countWork(null, () => save(names));
    assert.deepEqual(await sqlOn(world, 'select other_names from register.actor'), [{ other_names: names }]);
    assert.ok(steps < 2000 ** 2 / 2, `${steps} steps`);
  }
});
