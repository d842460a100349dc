import assert from 'node:assert/strict';
import { test } from 'node:test';
import { yearsOfHeading } from '#kit/imports/periods.ts';
import { wholeHeadcountNote } from '#register/actors/figures/measured-figures.rules.ts';
import { beginImport, checkColumns, confirmImport } from '../../../test/harness/import-steps.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { story } from '../../../test/harness/world.ts';

const list = [
  'Nom;Effectif 2013;Effectif 2014;CA 2014 (k€)',
  'Kalray;1 040;env. 45;1 234,5',
  'Minalogic;beaucoup;nc;',
  'Corolle;12;1,234;3 M€',
].join('\n');

/** The page once the check or the writing is over: on a busy machine it answers « En cours » first. */
async function settled(lead: Visitor, page: SeenPage): Promise<SeenPage> {
  let now = page;
  for (let tries = 0; /En cours/.test(now.text) && tries < 60; tries += 1) {
    await new Promise((done) => setTimeout(done, 500));
    now = await lead.get(page.path);
  }
  return now;
}

story(
  'figures come with a list: proposed from their headings, shown before, written, undone',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const columns = await beginImport(lead, list);
    const form = columns.form('Aperçu');
    assert.deepEqual(
      [form.fields['c1'], form.fields['c2'], form.fields['c3']],
      ['figure:emplois-salaries', 'figure:emplois-salaries', 'figure:chiffre-d-affaires'],
      'turnover is built in',
    );
    const twice = await checkColumns(lead, columns, { kind: 'sme', c3: 'figure:emplois-salaries' });
    assert.match(twice.text, /le même chiffre de la même année/);
    const judged = await settled(
      lead,
      await checkColumns(lead, columns, { kind: 'sme', c3: 'figure:produits-encaissables' }),
    );
    assert.match(judged.text, /Organisations créées \(1\) Organisations complétées \(2\)/);
    const updated = await lead.get(`${judged.path}?voir=updated`);
    assert.match(
      updated.text,
      /chiffre ajouté « ?Effectif 2013 : 1 040|chiffre ajouté.+Effectif 2013 : 1 040/,
    );
    assert.match(updated.text, /pas un nombre précis : conservé comme texte, hors des totaux/);
    assert.match(updated.text, /nombre illisible, laissé de côté : « Effectif 2013 : beaucoup »/);
    assert.equal((await world.visitor().get('/acteurs/kalray/chiffres')).text.includes('1 040'), false);

    const applied = await settled(lead, await confirmImport(lead, judged));
    const kalray = await world.visitor().get('/acteurs/kalray/chiffres');
    assert.match(
      kalray.text,
      new RegExp(
        `31 décembre 2013 1 040 emplois ${wholeHeadcountNote} lu dans la source Annuaire d’exemple 2025`,
      ),
    );
    assert.match(kalray.text, /env\. 45/);
    assert.match(kalray.text, /2014 1 234 500 €/);
    assert.match(kalray.text, /import n° \d+/);
    const corolle = await world.visitor().get('/acteurs/corolle/chiffres');
    assert.match(corolle.text, /12 emplois/);
    assert.match(corolle.text, /3 000 000 €/);
    assert.match(corolle.text, /1 234 emplois/, 'people are whole, so « 1,234 » has thousands');

    const again = await settled(
      lead,
      await checkColumns(lead, await beginImport(lead, list), {
        kind: 'sme',
        c3: 'figure:produits-encaissables',
      }),
    );
    assert.match(again.text, /Lignes sans changement \(3\)/);
    assert.doesNotMatch((await lead.get(`${again.path}?voir=unchanged`)).text, /chiffre ajouté/);

    await lead.submit(await lead.get(applied.path), 'Annuler tout l’import');
    const after = await world.visitor().get('/acteurs/kalray/chiffres');
    assert.equal(after.status, 200);
    assert.doesNotMatch(after.text, /1 040/);
    assert.match((await lead.get(after.path)).text, /Chiffres corrigés ou retirés \(3\)/);
    assert.equal((await world.visitor().get('/acteurs/corolle/chiffres')).status, 404);
  },
);

test('a heading tells its year', () => {
  assert.deepEqual(
    ['CA 2014 (k€)', 'Effectif', 'ca_2014', 'CA 2013/2014', 'CA 2013-14', 'Revenue FY14', 'CA 2012-2014'].map(
      yearsOfHeading,
    ),
    [['2014'], [], ['2014'], ['2014'], ['2014'], ['2014'], ['2012', '2014']],
  );
});
