import assert from 'node:assert/strict';
import { apiAs, faultyFields } from '../../../../../test/harness/api-client.ts';
import { importLines, storedLinks } from '../../../../../test/harness/link-steps.ts';
import { mergeProfiles, separateProfile } from '../../../../../test/harness/merge-steps.ts';
import { rowsOf, save, undo } from '../../../../../test/harness/table-steps.ts';
import { onPeople } from '../../../../../test/harness/world.ts';
import { selectedLinkWords } from './messages.ts';

const list = [
  'Nom;Type;Sigle;Incubé par',
  'Alvea;Start-up;;Couvarium (2019)',
  'Borel;Start-up;;Couvarium (2019)',
  'Optique fictive;Laboratoire;LOF;',
];
const imported = ['alvea incubated_by couvarium 2019', 'borel incubated_by couvarium 2019'];

onPeople('cells, a selection and an export that comes back write links', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await importLines(lead, list);
  const [alvea, borel] = await rowsOf(lead);
  assert.equal(alvea?.cells['link_incubated_by'], 'Couvarium');
  const pasted = await save(
    lead,
    [alvea, { link_incubated_by: '', link_partner_of: 'lof ; Borel', link_member_of: 'Absente' }],
    [borel, { link_partner_of: 'Alvea', link_member_of: 'Borel' }],
    [null, { name: 'Cirra', kind: 'Start-up', link_spun_off_from: 'LOF' }],
  );
  assert.deepEqual(await storedLinks(world), [
    'alvea partner_of optique-fictive',
    imported[1],
    'borel partner_of alvea',
    'cirra spun_off_from optique-fictive',
  ]);
  assert.equal((await rowsOf(lead, 'link_spun_off_from=optique-fictive')).length, 1);
  await undo(lead, pasted);
  assert.deepEqual(await storedLinks(world), imported);

  const select = async (answers: Record<string, string>) => {
    const page = await lead.get('/territoire/acteurs/selection/liens?selection=tout&kind=startup');
    return lead.send(page.form(selectedLinkWords.save), { type: 'spun_off_from', to: 'LOF', ...answers });
  };
  (await select({ to: 'Absente' })).withStatus(422);
  await select({});
  assert.equal((await storedLinks(world)).length, 4);
  await select({ mode: 'remove' });
  assert.deepEqual(await storedLinks(world), imported);

  const lines = (await lead.get('/territoire/acteurs.csv')).body.split('\n');
  await importLines(
    lead,
    lines.map((line) => (line.includes('Borel') ? line.replace('Couvarium', 'LOF') : line)),
    'export.csv',
  );
  assert.deepEqual(await storedLinks(world), [imported[0], 'borel incubated_by optique-fictive']);
});

onPeople(
  'clearing a merged cell removes the links of both profiles, and an undo gives each its own',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await importLines(lead, list);
    await mergeProfiles(lead, ['alvea', 'borel'], 'Alvea');
    const cleared = await save(lead, [(await rowsOf(lead))[0], { link_incubated_by: '' }]);
    assert.deepEqual(await storedLinks(world), []);
    await undo(lead, cleared);
    assert.deepEqual(await storedLinks(world), [imported[0]]);
    await separateProfile(lead, 'borel');
    assert.deepEqual(await storedLinks(world), imported);
  },
);

onPeople('the API lists, adds, edits and removes links', async (world) => {
  await importLines(await world.enter('mandate/territory-lead'), list);
  const api = await apiAs(world, 'territory-lead');
  const link = { actorId: 'borel', type: 'spun_off_from', targetId: 'optique-fictive' };
  const { id } = await api.done('POST', '/links', link);
  assert.deepEqual(faultyFields(await api.send('POST', '/links', link)), ['targetId']);
  assert.deepEqual(faultyFields(await api.send('PATCH', `/links/${id}`, { since: '2020', until: '2019' })), [
    'until',
  ]);
  const edited = await api.done('PATCH', `/links/${id}`, { since: '2020' });
  assert.deepEqual(await storedLinks(world), [...imported, 'borel spun_off_from optique-fictive 2020']);
  assert.equal((await api.all('/links?actor=couvarium')).length, 2);
  await api.done('DELETE', `/links/${edited.id}`);
  assert.deepEqual(await storedLinks(world), imported);
});
