import assert from 'node:assert/strict';
import { nextEventWords } from '#events/editing/home.page.tsx';
import { callPageWords, nextStepNames } from '#intake/calls/messages.ts';
import { formatAmount } from '#kit/base/money.ts';
import { waitingCountsPath } from '#kit/http/workspace.ts';
import { peopleWords } from '#people/core/messages.ts';
import { workspaceWords } from '#people/workspace/messages.ts';
import { membershipTaskWords, originTasks } from '#register/directory/inbox/messages.ts';
import { communityWords } from '#register/directory/workspace/community.page.ts';
import { duesWords } from '#register/directory/workspace/dues.page.ts';
import { joiningWords } from '#register/for-companies/joining/messages.ts';
import { saveForm } from '../../test/harness/actor-steps.ts';
import { askLink } from '../../test/harness/claim-steps.ts';
import { eraseAddress, publishEvent } from '../../test/harness/community-steps.ts';
import { anotherFile } from '../../test/harness/funding-steps.ts';
import { addTerritory } from '../../test/harness/other-file.ts';
import { applyFor, openPlaceCall } from '../../test/harness/place-steps.ts';
import { join } from '../../test/harness/subscriber-steps.ts';
import { filled } from '../../test/harness/wording.ts';
import { onPeople, story } from '../../test/harness/world.ts';

const home = '/mon-espace';

onPeople('the team’s home leads to its inbox, unpaid dues, next event and calls under way', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const cards = [workspaceWords.community, nextEventWords.title, callPageWords.underWay];
  const shown = async (who = lead) => {
    const page = await who.get(home);
    return cards.filter((title) => page.has('region', title));
  };
  assert.deepEqual(await shown(), []);

  await saveForm(lead, '/acteurs/nouveau', { name: 'Algolab', kind: 'startup' });
  await askLink(world.visitor(), 'algolab', 'zoe@exemple.invalid');
  for (const [organisation, dues] of Object.entries({
    Algolab: '150',
    Bioxa: '100',
    Cobalt: '',
    Delta: '0',
  })) {
    // The latest members are named, so each joins at its own time.
    world.at(new Date(world.ctx.now().getTime() + 1000).toISOString());
    await saveForm(lead, '/territoire/adherents/nouvelle', { organisation, dues });
  }
  await publishEvent(lead, { title: 'Gala', day: '20/12/2026' });
  const event = await publishEvent(lead, { title: 'Café' });
  await world.visitor().post(`/agenda/${event}`, { name: 'Zoé (fictive)', email: 'zoe@exemple.invalid' });
  const call = await openPlaceCall(lead, '/places', { prize: 'list', places: '2' });
  await applyFor(world, call, 1);
  assert.deepEqual(await shown(), cards);
  assert.deepEqual(await shown(await world.enter('mandate/expert')), []);

  const page = await lead.get(home);
  const dues = page.find('region', peopleWords.tasksTitle);
  dues.shows((lang) => duesWords.owed[lang](formatAmount(25_000n, lang)), filled(duesWords.noAmount, 1));
  dues.shows(originTasks.personnes);
  page.find('region', workspaceWords.community).shows(`Delta ${communityWords.joined.fr}`);
  const unpaid = await lead.follow(dues, (lang) => duesWords.unpaid[lang](3, 2026));
  unpaid.shows('Algolab', 'Bioxa', 'Cobalt');
  unpaid.lacks('Delta');
  const next = page.find('region', nextEventWords.title);
  next.shows(filled(nextEventWords.registered, 1));
  (await lead.follow(next, 'Café')).shows('Zoé (fictive)');
  for (const button of page.root.querySelectorAll('main .card-rows a.button'))
    assert.equal((await lead.get(button.getAttribute('href') ?? '')).status, 200, button.text);
  page.find('region', callPageWords.underWay).shows(nextStepNames.read, filled(callPageWords.count, 1));

  await saveForm(lead, '/territoire/adherents/nouvelle', { organisation: 'Eolia', dues: '50' });
  world.at('2026-12-11T09:00:00Z');
  const later = await (await world.enter('mandate/territory-lead')).get(home);
  later.find('region', peopleWords.tasksTitle).shows((lang) => duesWords.unpaid[lang](4, 2026));
  later.find('region', nextEventWords.title).shows('Gala');
  later.find('region', callPageWords.underWay).shows(nextStepNames.setUpJury);
});

onPeople('the team’s home names what happened, and lists its tasks by urgency', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await saveForm(lead, '/acteurs/nouveau', {
    name: 'Algolab',
    kind: 'startup',
    summary_fr: 'Des algorithmes.',
  });
  await saveForm(lead, '/acteurs/algolab/notes/nouvelle', { body: 'Devis', dueOn: '2026-11-20' });
  await saveForm(lead, '/territoire/adherents/nouvelle', { organisation: 'Bioxa', dues: '100' });
  await saveForm(lead, '/territoire/adherents/nouvelle', {
    organisation: 'Cobalt',
    dues: '50',
    paid: true,
    paidOn: '2026-11-21',
  });
  const page = await lead.get(home);
  const tasks = page.root
    .querySelectorAll('.workspace-tasks .card-row-text > a')
    .map((one) => one.getAttribute('href')?.split('?')[0]);
  assert.deepEqual(tasks, ['/acteurs/algolab', '/territoire/adherents', '/territoire/traductions']);
  page
    .find('region', workspaceWords.community)
    .shows(`Bioxa ${communityWords.joined.fr}`, `Cobalt ${communityWords.paid.fr}`)
    .lacks(`Bioxa ${communityWords.paid.fr}`);
  const badges = await (await lead.raw(waitingCountsPath)).json();
  assert.ok(!badges['/territoire/traductions'] && !badges['/territoire/adherents']);
  (await (await world.enter('mandate/programme-office')).get(home)).lacks('Bioxa', 'Cobalt');
});

onPeople('a request for membership and a new subscriber are on the team’s home', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await lead.get(home);
  await join(world, { email: 'ines@courrier.invalid' });
  (await lead.get(home)).shows(communityWords.subscribed(1), communityWords.newcomers(1));

  const rates = { 'rates-1-category': 'Start-up', 'rates-1-cents': '150' };
  await saveForm(lead, '/territoire/espace-entreprises', { joining: 'everybody', ...rates });
  const founder = world.visitor();
  const asked = { name: 'Thau Aqua', kind: 'startup', author: 'Zoé', email: 'zoe@exemple.invalid' };
  await founder.send((await founder.get('/territoire/adherer')).form(joiningWords.send), asked);
  const page = await lead.get(home);
  page.lacks(originTasks.ajouts);
  const request = await lead.follow(page, filled(membershipTaskWords.one, 'Thau Aqua'));
  assert.ok(request.root.querySelector('[data-inbox="verdict"]'));
});

onPeople('a home counts no other territory’s subscribers, and names no erased member', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await addTerritory(world, 'lille');
  const other = await world.enter('mandate/lille-lead');
  await saveForm(lead, '/territoire/adherents/nouvelle', {
    name: 'Zoé Kerbrat',
    email: 'zoe@exemple.invalid',
  });
  await join(world, { email: 'ines@courrier.invalid' });
  (await lead.get(home)).shows('Zoé Kerbrat', communityWords.subscribed(1));
  (await other.get(home)).lacks(communityWords.subscribed(1));
  await eraseAddress(world, 'zoe@exemple.invalid');
  (await lead.get(home)).lacks('Kerbrat');
});

story('a team’s home shows the stages of its application, each of which opens', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const stages = (await lead.get(home)).root.querySelectorAll('.stages li a');
  assert.equal(stages.length, 5);
  for (const stage of stages) (await lead.get(stage.getAttribute('href') ?? '')).withStatus(200);
});

story('a fund manager’s and the office’s homes show their own calls under way', async (world) => {
  await anotherFile(world, { until: 'filed' });
  for (const mandate of ['fund-manager', 'programme-office']) {
    const who = await world.enter(`mandate/${mandate}`);
    const links = (await who.get(home)).root.querySelectorAll('[data-kind=lines] a');
    assert.ok(links.length > 0, mandate);
    for (const link of links)
      assert.equal((await who.get(link.getAttribute('href') ?? '')).status, 200, link.text);
  }
});
