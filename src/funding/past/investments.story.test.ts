import assert from 'node:assert/strict';
import { choiceWords, storedImportWords, uploadWords } from '#kit/imports/messages.ts';
import { figureWords } from '#results/core/figures.messages.ts';
import { fundPeople, openFund, report, review, saves } from '../../../test/harness/accelerator-steps.ts';
import { importAnswering, officeFixture, programmeIn, valuesOf } from '../../../test/harness/office-past.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import { applicationWords } from '../applications/messages.ts';
import { actTitles } from '../core/messages.ts';
import { applicationPath, awardsPath } from '../model/paths.rules.ts';
import { selectionPath } from '../model/selection.rules.ts';
import { readAwards, stateOf } from '../public.ts';
import { pastWords } from './messages.ts';

const imports = '/financements/enveloppes/fonds/imports';

async function openPastFund(world: World) {
  const programme = await ownProgramme(world);
  const people = await fundPeople(programme);
  await openFund(people, programme, '2014-01-01');
  return { programme, manager: people.manager };
}

/** Forgeval's, then Élanor's. */
async function termsOf(world: World) {
  return (await readAwards(world.ctx)).map((one) => [
    stateOf(one),
    one.proposal.stake,
    one.proposal.partners[0]?.cents,
    one.proposal.yearlyReportOn,
  ]);
}

onEmpty(
  'an imported investment runs until it is sold, and the results give its coverage and its loss',
  async (world) => {
    const { programme, manager } = await openPastFund(world);
    await importAnswering(manager, imports, officeFixture('investments'));
    await runTask(world, 'dues');
    assert.deepEqual(await storedRows(world, 'people.outbox_message'), []);
    assert.deepEqual(await termsOf(world), [
      ['running', 2500, 2_000_000_00n, '2027-11-23'],
      ['running', 2000, 1_800_000_00n, '2027-11-23'],
    ]);
    const awards = await readAwards(world.ctx);
    const [forgeval, elanor] = awards.map((one) => applicationPath(one.id));
    assert.equal((await manager.get(elanor)).link(applicationWords.inviteHolder), `${elanor}/invitation`);
    (programme.ids as Map<string, string>).set('agency', awards[1].organisationId);
    await report(await programme.person('Élise', ['beneficiary', 'agency']), elanor, { startups: '7' });
    await review(manager, elanor);
    await saves(manager, `${forgeval}/retour`, {
      kind: 'sale',
      amount: '500 000',
      cost: '1 500 000',
      bankReference: 'V1',
      act: 'Cession',
    });
    await saves(manager, `${elanor}/avenant`, {
      'partner-1-name': 'Banque du Port',
      yearlyReportOn: '2027-06-30',
      reasons: 'Suivi.',
    });
    (await saves(manager, `${elanor}/approbation-avenant`, { act: 'Avenant' })).shows('Banque du Port');
    assert.deepEqual(
      (await termsOf(world)).map((one) => [one[0], one[3]]),
      [
        ['closed', '2027-11-23'],
        ['running', '2027-06-30'],
      ],
    );
    const { figures } = (await programmeIn(world, 2026)).axes[1];
    assert.partialDeepStrictEqual(
      figures.find((one) => one.key === 'startups'),
      { value: 7, known: 1, of: 2 },
    );
    assert.partialDeepStrictEqual(valuesOf(figures), {
      privateMoney: 3_800_000_00,
      saleProceeds: 500_000_00,
      saleCost: 1_500_000_00,
      saleLoss: 1_000_000_00,
    });
    (await world.visitor().get('/programme')).shows(figureWords.saleLoss.name.fr[0]);
  },
);

onEmpty(
  'investments imported by an earlier release are reopened together, and the same file adds their terms',
  async (world) => {
    const { manager } = await openPastFund(world);
    const upload = await manager.get(imports);
    const columns = await manager.send(upload.form(uploadWords.next), {
      file: new File([officeFixture('investments').join('\n')], 'aides.csv'),
    });
    await sqlOn(world, `update funding.past_import set source = source - 'followUp'`);
    await manager.send(
      (await manager.send(columns.form(choiceWords.check))).form(filled(pastWords.apply, 2)),
    );
    assert.deepEqual(await termsOf(world), Array(2).fill(['closed', null, undefined, null]));
    (await manager.get(awardsPath)).shows(actTitles.reouverture);
    await manager.send(
      (await manager.get(`${selectionPath}?act=reouverture&selection=tout`)).form(actTitles.reouverture),
      { reasons: 'Suivi.' },
    );
    const reopened = Array(2).fill(['running', null, undefined, '2027-11-23']);
    assert.deepEqual(await termsOf(world), reopened);

    const done = await importAnswering(manager, imports, officeFixture('investments'));
    assert.deepEqual((await termsOf(world))[0], ['running', 2500, 2_000_000_00n, '2027-11-23']);
    assert.equal(valuesOf((await programmeIn(world, 2020)).axes[1].figures)['privateMoney'], 2_000_000_00);
    await manager.send(done.form(storedImportWords.undo));
    assert.deepEqual(await termsOf(world), reopened);
    assert.deepEqual(await storedRows(world, 'people.outbox_message'), []);
  },
);
