import assert from 'node:assert/strict';
import { summariesPath } from '#register/observatory/settings/summaries-path.rules.ts';
import { translationWords as w } from '#register/observatory/settings/translations.messages.ts';
import { checkColumns, confirmImport, sendOwnFile } from '../../../../test/harness/import-steps.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { rowsOf, save } from '../../../../test/harness/table-steps.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { summaryRefusals, summaryWords } from './messages.ts';
import { countToTranslate } from './queries.ts';

async function addCompanies(team: Visitor): Promise<void> {
  await save(
    team,
    [null, { name: 'Alpha', kind: 'Start-up', summary_fr: 'Des hélices.' }],
    [null, { name: 'Beta', kind: 'Start-up', summary_fr: 'Des voiles.' }],
    [null, { name: 'Gamma', kind: 'Start-up', summary_fr: 'Des mâts.', visibility: 'Équipe seulement' }],
  );
}

onPeople(
  'a summary is translated from the task, and returns to it when the French changes',
  async (world) => {
    const team = await world.enter('mandate/territory-lead');
    await addCompanies(team);
    const alpha = () => storedRow(world, 'register.actor', { name: 'Alpha' });
    const { id } = await alpha();
    const form = async () => (await team.get(summariesPath)).form(w.save);
    const rewrite = async (summary_fr: string): Promise<number> => {
      await save(team, [(await rowsOf(team, 'q=Alpha&colonne=summary_fr'))[0], { summary_fr }]);
      return countToTranslate(world.ctx);
    };
    assert.ok((await team.get('/mon-espace')).root.querySelector(`main a[href="${summariesPath}"]`));
    assert.deepEqual((await team.send(await form(), {})).refusals(summaryRefusals), {
      _form: 'NOTHING_TYPED',
    });

    const opened = await form();
    assert.equal(await rewrite('Des hélices en bois.'), 2);
    const refused = await team.send(opened, { [`en-${id}`]: 'Wooden propellers.' });
    assert.deepEqual(refused.refusals(summaryRefusals), { [`en-${id}`]: 'ORIGINAL_CHANGED' });
    await team.send(refused.form(w.save), {});
    (await world.visitor().get('/en/acteurs/alpha')).shows('Wooden propellers.');
    assert.equal(await countToTranslate(world.ctx), 1);

    assert.equal(await rewrite('Des rames.'), 2);
    assert.equal(await rewrite('Des hélices en bois.'), 1);
    assert.equal(await rewrite('Hélices en bois.'), 2);
    (await team.get(summariesPath)).shows(summaryWords.outdated);
    await team.send(await form(), { [`confirmed-${id}`]: true });
    assert.equal(await countToTranslate(world.ctx), 1);
    await rewrite('Des rames.');
    await team.send(await form(), { [`en-${id}`]: 'Oars.' });
    assert.partialDeepStrictEqual(await alpha(), { summary_en: 'Oars.', translated_hash: null });
  },
);

onPeople('the file that the task offers is imported back with its translations', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  await addCompanies(team);
  const link = (await team.get(summariesPath)).link(summaryWords.download);
  const file = await (await team.raw(link.replace('.xlsx', '.csv'))).text();
  assert.doesNotMatch(file, /Gamma/);
  const translated = file.replace(/hélices\."?[;,]/, '$&Propellers.').replace(/voiles\."?[;,]/, '$&Sails.');
  await confirmImport(team, await checkColumns(team, await sendOwnFile(team, translated)));
  assert.equal((await storedRow(world, 'register.actor', { name: 'Beta' }))['summary_en'], 'Sails.');
  (await team.get(summariesPath)).shows(summaryWords.none);
});

onPeople('a company in a delegation is translated first', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  await addCompanies(team);
  const plan = {
    nameFr: 'Oslo',
    place: 'Oslo, Norvège',
    startsOn: '2027-01-05',
    endsOn: '2027-01-08',
    tie: 'real',
  };
  const office = await world.enter('mandate/programme-office');
  const { path } = await office.post('/international/nouvelle-mission', plan);
  await office.post(`${path}/ajout`, { actor: 'Beta' });
  const titles = (await team.get(summariesPath)).root.querySelectorAll('main legend').map((one) => one.text);
  assert.deepEqual(titles, ['Beta · Oslo', 'Alpha']);
});
