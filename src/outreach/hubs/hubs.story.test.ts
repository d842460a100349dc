import assert from 'node:assert/strict';
import { Stage } from '#funding/example/example.ts';
import { linkTo } from '../../../test/harness/bank-steps.ts';
import { fills, says } from '../../../test/harness/funding-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { onEmpty, story } from '../../../test/harness/world.ts';
import { recordHubCount, recordHubStatus, recordReportedLabel } from './actions.ts';
import { readHubActs, readHubCounts } from './queries.ts';

story('a hub has one status on any day; « projet » gives no logo', async (world) => {
  const office = await world.enter('mandate/programme-office');
  const on = async (day: string) =>
    (await office.get(`/international/hubs?au=${day}`)).root.querySelector('[aria-label^="Statuts"]')?.text ??
    '';
  const act = (status: string, since: string, place = 'Berlin, Allemagne') =>
    office.post('/international/hubs/statut', { place, status, since, source: 'Acte' });
  assert.equal(await on('2015-05-31'), '');
  assert.match(await on('2015-06-10'), /Peut-être labellisé à cette date.*non connu$/);
  assert.match(await on('2016-03-01'), /New York.*oui$/);
  assert.match(await on('2018-01-01'), /Label expiré, sans information sur son renouvellement.*non connu$/);
  const refused = await act('reported', '2030-01-01', 'Lyon, France');
  assert.equal(refused.root.querySelectorAll('.error-summary li').length, 3);
  assert.match((await act('ended', '2014-01-01')).text, /n’avait pas le statut/);
  await act('project', '2014-01-01');
  await act('ended', '2015-01-01', 'berlin, DE');
  assert.match(await on('2014-12-31'), /Projet \(provisoire\).*non$/);
  assert.match(await on('2015-01-01'), /terminé/);
  await sqlOn(
    world,
    `update label.candidature set city = 'Berlin', country = 'DE' where slug = 'bordeaux-2014'`,
  );
  assert.match(await on('2014-12-31'), /logoBerlin, AllemagneLabellisé.*oui$/);
});

onEmpty(
  'the office records earlier labels and counts of hubs, whichever mandate it signed in with',
  async (world) => {
    const office = await (await ownProgramme(world)).person(
      'Bruno',
      ['fund_manager', 'fund'],
      ['programme_office', 'office'],
    );
    const hubs = await office.get('/international/hubs');
    const [labelForm, countForm] = [
      linkTo(hubs, 'Ajouter un label antérieur'),
      linkTo(hubs, 'Ajouter un décompte'),
    ];
    const label = { place: 'Cork, Irlande', since: '2020-06', until: '2023', source: 'Bilan' };
    says(await fills(office, labelForm, { ...label, until: '2019' }), 422, 'antérieure à la date de début');
    says(await fills(office, labelForm, label), 200, 'Cork', 'Label expiré');
    const count = { asOf: '2026-11-01', source: 'Bilan', whatFr: 'Relais ouverts', value: '4' };
    says(await fills(office, countForm, count), 200, 'Relais ouverts');
    says(await fills(office, countForm, count), 422, 'déjà enregistré');
  },
);

story('each action refuses somebody without the permission, even when no route checks it', async (world) => {
  const stage = new Stage(world.ctx);
  const requestBy = async (mandate: string) => {
    const context = await stage.hand(mandate);
    return { ...context, ctx: { ...context.ctx, requester: context.viewer } };
  };
  const manager = await requestBy('fund-manager');
  const office = await requestBy('programme-office');
  const rows = async () => (await readHubActs(world.ctx)).length + (await readHubCounts(world.ctx)).length;
  for (const [action, fields] of [
    [recordHubCount, { whatFr: 'Relais ouverts', value: '4', asOf: '2020' }],
    [recordHubStatus, { place: 'Cork, Irlande', status: 'project', since: '2020-01-01' }],
    [recordReportedLabel, { place: 'Oslo, Norvège', since: '2020', until: '2023' }],
  ] as const) {
    const sent = stage.sent({ ...fields, source: 'Bilan' });
    const before = await rows();
    await assert.rejects(action(manager, sent), { reason: 'FORBIDDEN' });
    assert.equal(await rows(), before);
    assert.ok((await action(office, sent)).ok);
    assert.equal(await rows(), before + 1);
  }
});
