import assert from 'node:assert/strict';
import { importLines } from '../../../../test/harness/link-steps.ts';
import { leadInGrenoble } from '../../../../test/harness/list-versions.ts';
import { rowsOf } from '../../../../test/harness/table-steps.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { columnWords } from './messages.ts';

const headings = ['Bureau', 'Badge', 'Casier', 'Parking', 'Cantine', 'Casque', 'Vestiaire'];

onPeople('an import’s columns are hidden until asked for, and keep their place in exports', async (world) => {
  const lead = await leadInGrenoble(world);
  const cells = headings.map((_, at) => `zq${at}`);
  const done = await importLines(lead, [
    `Nom;Type;Ville;${headings.join(';')}`,
    `Alvea;PME;Grenoble;${cells.join(';')}`,
  ]);
  const shown = async (query = '') => Object.keys((await rowsOf(lead, query))[0]?.cells ?? {});
  const own = async (query = '') => (await shown(query)).filter((key) => key.startsWith('col_'));
  const exported = async () => (await lead.get('/territoire/acteurs.csv')).body.split('\n')[0] ?? '';
  const before = await exported();
  assert.match(before, /Bureau.*Vestiaire.*Site.*Fonds levés/);
  assert.deepEqual([await own(), await own('colonne=col_2'), await own('q=zq3')], [[], ['col_2'], []]);
  assert.equal((await rowsOf(lead, 'q=zq3')).length, 1);

  const path = '/territoire/colonnes/affichage';
  assert.ok(done.root.querySelector(`a[href="${path}"]`));
  const choose = async (keys: readonly string[]) => {
    const { action, fields } = (await lead.get(path)).form(columnWords.save);
    const body = new URLSearchParams([
      ...Object.entries(fields).filter(([name]) => name !== 'shown'),
      ...keys.map((key) => ['shown', key]),
    ]);
    assert.equal((await lead.raw(action, { method: 'POST', body })).status, 303);
    const order = await shown();
    return [await own(), order.indexOf('col_1') < order.indexOf('funds_raised')];
  };
  assert.deepEqual(await choose(['col_1']), [['col_1'], true]);
  const all = headings.map((_, at) => `col_${at + 1}`);
  assert.deepEqual(await choose(all), [all, false]);
  assert.equal(await exported(), before);
});
