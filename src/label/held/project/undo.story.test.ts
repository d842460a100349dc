import assert from 'node:assert/strict';
import { choiceWords, storedImportWords, uploadWords } from '#kit/imports/messages.ts';
import { fundPeople, openFund } from '../../../../test/harness/accelerator-steps.ts';
import { addNews, planId } from '../../../../test/harness/followed-plan.ts';
import { importAnswering, officeFixture } from '../../../../test/harness/office-past.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { type OwnProgramme, ownProgramme } from '../../../../test/harness/own-programme.ts';
import { storePlan } from '../../../../test/harness/store-plan.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { onEmpty, type World } from '../../../../test/harness/world.ts';
import { spreadsheetWords } from '../../candidature/plan/spreadsheet/messages.ts';
import { externalWords } from '../../elsewhere/external/messages.ts';
import { readPlanProgress } from './queries.ts';

const day = '2026-11-23';

/** A label that was given elsewhere, to a dossier without a plan. */
async function labelElsewhere(world: World, programme: OwnProgramme) {
  const lead = await programme.person('Léa', ['territory_lead', 'armor']);
  const form = (await lead.get('/candidatures/externes/nouveau')).form(externalWords.create);
  const { path } = await lead.send(form, {
    title: 'Armor',
    callName: 'Appel',
    questions: '# Projet\nLequel ?',
  });
  await sqlOn(world, `update label.external_call set decision = 'awarded', decided_on = '${day}'`);
  return { lead, path, id: String((await storedRow(world, 'label.external_call'))['candidature_id']) };
}

onEmpty('undoing a plan’s import spares what has news', async (world) => {
  const { lead, path, id } = await labelElsewhere(world, await ownProgramme(world));
  const imports = `${path}/plan/import`;
  const importPlan = async (): Promise<void> => {
    const pasted = 'Action\t2026\nSalon\t10\nÉcole\t20\n\nFinanceur\t2026\nLe Port\t5\nLa Ville\t7';
    const asked = await lead.send((await lead.get(imports)).form(uploadWords.next), { pasted });
    const units = asked.root
      .querySelectorAll('input[name^=unit]')
      .map((one) => [one.getAttribute('name'), '3']);
    const preview = await lead.send(asked.form(choiceWords.check), Object.fromEntries(units));
    await lead.send(preview.form(spreadsheetWords.confirm));
  };
  const undo = async (): Promise<string[]> => {
    const latest = (await lead.get(imports)).root.querySelector('input[name=import]').getAttribute('value');
    await lead.post(`${imports}/suite`, { act: 'undo', import: latest });
    const { current } = await readPlanProgress(world.ctx, id, day);
    return [...current.actions.map(({ title }) => title), ...current.funding.map(({ funder }) => funder)];
  };
  await importPlan();
  assert.deepEqual(await undo(), []);
  await importPlan();
  const { actions, funders } = await readPlanProgress(world.ctx, id, day);
  const amount = { day, year: 2026, cents: 100 };
  await addNews(world, { ...amount, subjectId: actions[0].action.id }, id);
  await addNews(world, { ...amount, kind: 'funding', subjectId: funders[0].line.id }, id);
  assert.deepEqual(await undo(), ['Salon', 'Le Port']);
});

onEmpty(
  'a reversed payment counts in no year, and an undone award leaves its line to the team',
  async (world) => {
    const programme = await ownProgramme(world);
    const { path } = await labelElsewhere(world, programme);
    const id = await storePlan(world.ctx, path.split('/')[2]);
    const people = await fundPeople(programme);
    await openFund(people, programme, '2014-01-01');
    const imports = '/financements/enveloppes/fonds/imports';
    const done = await importAnswering(people.manager, imports, officeFixture('investments').toSpliced(1, 1));
    const payment = await storedRow(world, 'funding.entry', { kind: 'past_payment' });
    const name = async (funder: string): Promise<void> => {
      const news = { kind: 'funding', day, subjectId: planId(funder, id) } as const;
      await addNews(world, { ...news, year: 2026, cents: 500 }, id);
      await addNews(world, { ...news, awardId: String(payment['award_id']) }, id);
    };
    const received = async (funder: string): Promise<unknown> => {
      const { funders } = await readPlanProgress(world.ctx, id, day);
      const { years, awardId } = funders.find(({ line }) => line.funder === funder) ?? assert.fail();
      return [
        awardId !== null,
        years.flatMap(({ year, actualCents }) => (actualCents ? [year, actualCents] : [])),
      ];
    };
    await name('L’État');
    assert.deepEqual(await received('L’État'), [true, [2016, 1_500_000_00]]);
    const reversal = `/financements/ecritures/${payment['id']}/contrepassation`;
    (await people.operator.post(reversal, { day, act: 'Erreur' })).withStatus(200);
    assert.deepEqual(await received('L’État'), [true, []]);
    (
      await people.manager.send((await people.manager.get(done.path)).form(storedImportWords.undo))
    ).withStatus(200);
    await name('La Région');
    for (const funder of ['L’État', 'La Région'])
      assert.deepEqual(await received(funder), [false, [2026, 500]]);
  },
);
