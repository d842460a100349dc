import assert from 'node:assert/strict';
import { rehearsalFile as file } from '../../../../../test/harness/filed-candidature.ts';
import { storedRow, storedRows } from '../../../../../test/harness/stored.ts';
import type { SeenPage } from '../../../../../test/harness/visitor.ts';
import { story } from '../../../../../test/harness/world.ts';
import { dossierWords } from '../../../core/dossier.messages.ts';
import { documentWords } from './messages.ts';

const questions = `${file}/dossier/questions`;

function valuesOf(page: SeenPage, start: string): unknown[] {
  return page.root.querySelectorAll(`button[value^="${start}"]`).map((one) => one.getAttribute('value'));
}

story('the document saves the open answer on the way to another, or to the figures', async (world) => {
  const team = await world.enter('mandate/territory-editor');
  const press = (page: SeenPage, act: string, text: string): Promise<SeenPage> => {
    const { action, fields } = page.form(dossierWords.save);
    assert.ok(valuesOf(page, act).includes(act), act);
    return team.post(action, { ...fields, text, act });
  };
  const first = await team.get(`${questions}/programmes`);
  assert.equal(valuesOf(first, 'open:').length, 11);
  const second = await press(first, 'open:accelerateurs', '');
  assert.deepEqual(await storedRows(world, 'label.answer', { question: 'programmes', text: '' }), []);

  const third = await press(second, 'open:masse-critique', 'Deux <b>accélérateurs</b>.');
  third.shows('Deux <b>accélérateurs</b>.');
  assert.equal(third.form(dossierWords.save).action, `${questions}/masse-critique`);

  assert.ok(valuesOf(third, 'block:').includes('block:finding-chain'));
  const withFinding = await press(third, 'block:finding-chain', 'Voici.');
  assert.equal(withFinding.field('text').values[0], 'Voici.\n\n![](block:finding-chain)');
  assert.ok(!valuesOf(withFinding, 'block:').includes('block:finding-chain'));

  const grid = await team.send(withFinding.form(documentWords.fillFigures), { text: 'Autre texte.' });
  assert.equal(grid.path, `${file}/dossier/chiffres`);
  await storedRow(world, 'label.answer', { question: 'masse-critique', text: 'Autre texte.' });
  assert.deepEqual(valuesOf(await team.get(`${questions}/reseaux`), 'block:'), []);
});
