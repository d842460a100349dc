import assert from 'node:assert/strict';
import { routes } from '#app/routes.ts';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import { claimantWords } from '#register/actors/updates/claimants.messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { askLink, confirmClaimant } from '../../../../test/harness/claim-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { exported, mailedTo, openMail, sendMail } from '../../../../test/harness/list-steps.ts';
import { mergeProfiles, separateProfile } from '../../../../test/harness/merge-steps.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { tablesWith } from '../../../../test/harness/tables-with.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { eraseExpiredContacts, undoContacts, upsertContacts } from './actions.ts';
import { deletedWords, contactWords as w } from './messages.ts';
import { readContacts, readNotes } from './queries.ts';

const email = 'zqmark@exemple.invalid';
const list = '/territoire/contacts';

async function start(world: World) {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(lead, await judgeList(lead, 'Nom,Type\nAlgolab,PME\nBioxa,PME\n'));
  await saveForm(lead, '/acteurs/algolab/contacts/nouveau', { name: 'Zoé zqmark (fictive)', email });
  const [contact = assert.fail()] = await readContacts(world.ctx, 'all');
  await saveForm(lead, '/acteurs/algolab/notes/nouvelle', { body: 'Appel zqmark', contact: contact.id });
  return { lead, contact };
}

onPeople(
  'contacts and notes are the team’s alone, follow merges, and leave nothing once erased',
  async (world) => {
    const { lead } = await start(world);
    assert.match((await lead.get('/acteurs/algolab')).text, /Zoé zqmark.*Appel zqmark/s);
    const paths = routes
      .filter(
        ({ method, path }) =>
          method === 'GET' && /^\/(acteurs|territoire\/(con|act)|api|journal$|recherche)/.test(path),
      )
      .map(({ path }) => path.replace(':slug', 'algolab'))
      .filter((path) => !path.includes(':'));
    for (const reader of [world.visitor(), await territoryLead(world, 'Armor', 'lead@armor.invalid')])
      for (const path of [...paths, '/acteurs/algolab.json'])
        assert.doesNotMatch(await (await reader.raw(path)).text(), /zqmark/, path);
    const table = await lead.get('/territoire/acteurs');
    assert.match(table.text, /Zoé zqmark/);
    await sendMail(lead, await openMail(lead, table, 'tout'));
    await sendMail(lead, await openMail(lead, await lead.get(list), 'tout'));
    assert.deepEqual(await mailedTo(world), [email, email]);
    await mergeProfiles(lead, ['algolab', 'bioxa'], 'Bioxa');
    assert.match((await lead.get('/acteurs/bioxa')).text, /Zoé zqmark.*Appel zqmark/s);
    await separateProfile(lead, 'algolab');
    assert.equal((await exported(lead, await lead.get(list)))[0]?.[w.organisation.fr], 'Algolab');
    await lead.submit(await lead.get(`${list}/selection/suppression?selection=tout`), w.delete.fr);
    const administrator = await world.enter('mandate/administrator');
    const found = await administrator.get(`/donnees-personnelles?q=${email}`);
    await administrator.post(`${found.root.querySelector('tbody a')?.getAttribute('href')}/effacement`, {
      confirm: 'yes',
    });
    assert.deepEqual(await tablesWith(world, 'zqmark'), []);
    assert.equal(JSON.parse((await lead.get('/journal/verification?format=json')).body).intact, true);
  },
);

onPeople('each profile has a main contact after a merge, whoever was named meanwhile', async (world) => {
  const { lead, contact } = await start(world);
  const mains = async () =>
    (await readContacts(world.ctx, 'all')).filter((one) => one.main).map((one) => one.name);
  await saveForm(lead, '/acteurs/bioxa/contacts/nouveau', { name: 'Bea (fictive)' });
  await mergeProfiles(lead, ['algolab', 'bioxa'], 'Bioxa');
  await saveForm(lead, `/acteurs/bioxa/contacts/${contact.id}`, { phone: '0199000000' });
  await saveForm(lead, '/acteurs/bioxa/contacts/nouveau', { name: 'Cleo (fictive)', main: 'yes' });
  assert.deepEqual(await mains(), ['Cleo (fictive)']);
  await separateProfile(lead, 'algolab');
  assert.deepEqual(await mains(), [contact.name, 'Cleo (fictive)']);

  await mergeProfiles(lead, ['algolab', 'bioxa'], 'Bioxa');
  await saveForm(lead, `/acteurs/bioxa/contacts/${contact.id}`, { main: 'yes' });
  assert.deepEqual(await mains(), [contact.name]);
  await separateProfile(lead, 'algolab');
  assert.deepEqual(await mains(), [contact.name, 'Cleo (fictive)']);
});

onPeople(
  'contacts are corrected, deleted, imported and expire; a claimant is counted and answered',
  async (world) => {
    const { lead, contact } = await start(world);
    assert.equal((await saveForm(lead, '/acteurs/algolab/contacts/nouveau', { email })).status, 422);
    await saveForm(lead, `/acteurs/algolab/contacts/${contact.id}`, { phone: '0199000000' });
    const notePath = `/acteurs/algolab/notes/${(await readNotes(world.ctx, 'all'))[0]?.id}`;
    assert.match((await saveForm(lead, notePath, { body: 'Visite' })).text, /0199000000.*Visite/s);
    await lead.submit(await lead.get(notePath), w.delete.fr);
    assert.deepEqual(await readNotes(world.ctx, 'all'), []);
    const ctx = { ...world.ctx, author: { kind: 'system', id: 'test', mandateId: null } } as const;
    await record(ctx, [], async (db) => {
      const jobs = async () => (await readContacts({ db }, 'all')).map((one) => one.jobTitle);
      const given = [
        { ...contact, jobTitle: 'PDG' },
        { ...contact, email: 'b@exemple.invalid', jobTitle: 'DAF' },
      ];
      const changes = await upsertContacts({ db, at: ctx.now(), data: ctx.data }, given);
      assert.deepEqual(await jobs(), ['PDG', 'DAF']);
      await undoContacts(db, changes, { at: ctx.now(), data: ctx.data });
      assert.deepEqual(await jobs(), [null]);
      return ok(null);
    });
    await askLink(world.visitor(), 'algolab', email);
    assert.ok((await lead.get('/mon-espace')).text.includes(`${claimantWords.task.fr} (1)`));
    await confirmClaimant(lead, email);
    assert.deepEqual(await mailedTo(world, claimantWords.mailSubject.fr('Algolab')), [email]);
    await lead.submit(await lead.get(`${list}/selection/suppression?ligne=${contact.id}`), w.delete.fr);
    await saveForm(lead, '/acteurs/bioxa/contacts/nouveau', { email });
    await lead.submit(await lead.get('/territoire/acteurs/selection/archivage?selection=tout'), 'Archiver');
    for (const [years, left] of [
      [2, 1],
      [4, 0],
    ] as const) {
      await eraseExpiredContacts({
        ...ctx,
        now: () => new Date(ctx.now().getTime() + years * 365 * 86_400_000),
      });
      assert.equal((await readContacts(ctx, 'all')).length, left);
    }
  },
);

onPeople('a deletion is undone, or restored from the bin, until it is made permanent', async (world) => {
  const { lead, contact } = await start(world);
  const bin = `${list}/corbeille`;
  const counts = async () => [
    (await readContacts(world.ctx, 'all')).length,
    (await readNotes(world.ctx, 'all')).length,
  ];
  const deleteAll = async () =>
    lead.submit(await lead.get(`${list}/selection/suppression?selection=tout`), w.delete.fr);
  const restore = async (query: string) =>
    lead.submit(await lead.get(`${bin}/selection/restauration?${query}`), deletedWords.restore.fr);
  const notePath = `/acteurs/algolab/notes/${(await readNotes(world.ctx, 'all'))[0]?.id}`;
  const profile = await lead.submit(await lead.get(notePath), w.delete.fr);
  assert.doesNotMatch(profile.text, /Appel zqmark/);
  assert.match((await lead.submit(profile, deletedWords.undo.fr)).text, /Appel zqmark/);

  const deleted = await deleteAll();
  assert.deepEqual(await counts(), [0, 0]);
  const other = await territoryLead(world, 'Armor', 'lead@armor.invalid');
  assert.doesNotMatch((await other.get(bin)).text, /zqmark/);
  const undo = deleted.form(deletedWords.undo.fr);
  await other.post(undo.action, undo.fields);
  assert.deepEqual(await counts(), [0, 0]);
  await lead.submit(deleted, deletedWords.undo.fr);
  assert.deepEqual([await readContacts(world.ctx, 'all'), await counts()], [[contact], [1, 1]]);

  await deleteAll();
  await saveForm(lead, '/acteurs/algolab/contacts/nouveau', { email });
  assert.equal((await restore('selection=tout')).status, 422, 'its address is taken');
  const [second = assert.fail()] = await readContacts(world.ctx, 'all');
  await saveForm(lead, `/acteurs/algolab/contacts/${second.id}`, { email: 'b.zqmark@exemple.invalid' });
  await deleteAll();
  await restore('selection=tout');
  assert.deepEqual(
    (await readContacts(world.ctx, 'all')).map((one) => one.main),
    [true, false],
  );

  await deleteAll();
  await lead.submit(await lead.get(`${bin}/selection/effacement?ligne=${second.id}`), deletedWords.purge.fr);
  assert.deepEqual(await tablesWith(world, 'b.zqmark'), []);
  world.at('2026-12-22T09:00:00Z');
  await runTask(world, 'retention.contacts');
  assert.deepEqual(await tablesWith(world, 'zqmark'), [
    'register.actor_change',
    'register.change',
    'register.contact',
    'register.note',
  ]);
  world.at('2026-12-24T09:00:00Z');
  await runTask(world, 'retention.contacts');
  assert.deepEqual(await tablesWith(world, 'zqmark'), []);
});
