import assert from 'node:assert/strict';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import { readContacts } from '#register/community/contacts/queries.ts';
import { originTasks } from '#register/directory/inbox/messages.ts';
import { listedNames } from '../../../../test/harness/actor-steps.ts';
import { companyWithManager, followSignInLink } from '../../../../test/harness/company-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { decide, decideAll, openItem, undo } from '../../../../test/harness/inbox-steps.ts';
import { mailedTo, rowsIn } from '../../../../test/harness/list-steps.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { correctedAfter } from '../../../../test/harness/sent-mail.ts';
import { storedRows } from '../../../../test/harness/stored.ts';
import { askToBeListed, respondent } from '../../../../test/harness/survey-steps.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { replyWords, submissionWords as w } from './messages.ts';
import { readSubmissions } from './queries.ts';

onPeople(
  'a company asks to be listed; the team accepts, undoes, attaches or refuses, and a flood is stopped',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await confirmImport(lead, await judgeList(lead, 'Nom,Type\nAlgolab,PME\n'));
    const visitor = world.visitor();
    assert.ok((await visitor.get('/acteurs')).text.includes(editWords.addMine.fr));
    assert.doesNotMatch(
      (await visitor.get('/acteurs/algolab/revendication/envoi')).text,
      /totem sign-in-link/,
    );
    assert.equal((await askToBeListed(visitor, { name: 'Bioxa', kind: '', siren: '12' })).status, 422);
    assert.ok((await askToBeListed(visitor, { name: 'Bioxa', commune: 'Sète' })).text.includes(w.sent.fr));
    await askToBeListed(visitor, { name: 'ALGOLAB SAS' });
    assert.deepEqual(await listedNames(visitor), ['Algolab']);
    assert.ok((await lead.get('/mon-espace')).text.includes(`${originTasks.ajouts.fr} (2)`));
    const contacts = async () => (await readContacts(world.ctx, 'all')).map((one) => one.actorName);
    const accepted = await decideAll(lead, 'origine=ajouts', 'accept');
    assert.match(accepted.notice('warning').content, /1 élément non traité.*ALGOLAB SAS/);
    assert.deepEqual([await listedNames(visitor), await contacts()], [['Algolab', 'Bioxa'], ['Bioxa']]);
    assert.match((await visitor.get('/acteurs/bioxa')).text, /Sète/);
    assert.deepEqual(await mailedTo(world, replyWords.subject.fr('Bioxa')), [respondent['email']]);
    assert.deepEqual(await correctedAfter(world, () => undo(lead, accepted)), [respondent['email']]);
    assert.deepEqual([await listedNames(visitor), await contacts()], [['Algolab'], []]);

    const known = await openItem(lead, 'ajouts', 'q=algolab');
    const actor =
      known.root.querySelectorAll('select[name=actor] option')[1]?.attributes['value'] ?? assert.fail();
    await decide(lead, known, 'amend', { actor });

    const [headings = [], ...rows] = await rowsIn(
      new TextEncoder().encode((await lead.get('/territoire/demandes.csv')).body),
    );
    assert.ok(rows.some((row) => row[headings.indexOf('Type d’organisation')] === 'PME'));
    assert.equal(headings.at(-1), 'Résumé en anglais');
    await undo(lead, await decideAll(lead, 'origine=ajouts', 'refuse'));
    await decideAll(lead, 'origine=ajouts', 'refuse');
    assert.ok((await readSubmissions(world.ctx)).every((one) => one.state !== 'waiting'));
    assert.deepEqual([await listedNames(visitor), await contacts()], [['Algolab'], ['Algolab']]);
    const statuses = [];
    for (const name of 'ABCDEF')
      statuses.push((await askToBeListed(visitor, { name: `Société ${name}` })).status);
    assert.deepEqual(statuses, [200, 200, 200, 200, 200, 429]);
    world.at(new Date(world.ctx.now().getTime() + 91 * 86_400_000).toISOString());
    await runTask(world, 'retention.submissions');
    assert.equal((await readSubmissions(world.ctx)).length, 5);
  },
);

onPeople('accepting a request invites its author, and undoing it ends the access', async (world) => {
  const { id, name, team } = await companyWithManager(world);
  const email = 'ann@bioxa.invalid';
  const roles = async () =>
    (await storedRows(world, 'people.mandate'))
      .filter((one) => String(one['role']).startsWith('company') && one['ends_on'] === null)
      .map((one) => one['role'])
      .sort();
  await askToBeListed(world.visitor(), { name: 'Bioxa', email });
  for (const act of ['accept', 'amend'] as const) {
    const accepted = await decide(team, await openItem(team, 'ajouts'), act);
    const { visitor, home } = await followSignInLink(world, email);
    home.shows('Bioxa');
    assert.deepEqual(await roles(), ['company_manager', 'company_manager']);
    await undo(team, accepted);
    assert.equal((await visitor.get('/mon-entreprise/equipe')).status, 404);
  }
  await decideAll(team, 'origine=ajouts', 'accept', { invitesAuthor: false });
  assert.deepEqual(await roles(), ['company_manager']);

  await askToBeListed(world.visitor(), { name, email });
  const attached = await decide(team, await openItem(team, 'ajouts'), 'accept', { attach: id });
  assert.deepEqual(await roles(), ['company_manager'], 'a listed company is not opened by default');
  await undo(team, attached);
  await decide(team, await openItem(team, 'ajouts'), 'accept', { attach: id, invitesAuthor: true });
  assert.deepEqual(await roles(), ['company_manager', 'company_member']);
});
