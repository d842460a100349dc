import assert from 'node:assert/strict';
import { companyWithManager } from '../../../../test/harness/company-steps.ts';
import { decide, decideAll, openItem, undo } from '../../../../test/harness/inbox-steps.ts';
import { storedLinks } from '../../../../test/harness/link-steps.ts';
import { headline } from '../../../../test/harness/list-versions.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { answerSurvey, createSurvey, downloadLinks } from '../../../../test/harness/survey-steps.ts';
import { rowsOf, save } from '../../../../test/harness/table-steps.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { linkAnswerRefusals, proposalWords } from './messages.ts';

onPeople('a company proposes links from its page and the survey, and the team decides', async (world) => {
  const { manager, team } = await companyWithManager(world, { name: 'Alvea' });
  await createSurvey(team);
  const link =
    (await downloadLinks(team, '/territoire/acteurs/selection/enquete?selection=tout')).get('Alvea') ?? '';
  const open = async () => manager.follow(await manager.get('/mon-entreprise/page'), proposalWords.title);
  const propose = async (answers: Record<string, string>) =>
    manager.send((await open()).form(proposalWords.send), answers);
  assert.deepEqual((await propose({ linked_partners: 'zoe@alvea.invalid' })).refusals(linkAnswerRefusals), {
    linked_partners: 'LINK_NAMES_UNREAD',
  });
  await propose({ linked_laboratories: 'Optiqe' });
  await propose({ linked_laboratories: 'Optique fictive (OF)' });
  await storedRow(world, 'register.link_proposal', { state: 'waiting' });
  assert.deepEqual(await storedLinks(world), []);
  const accepted = await decide(team, await openItem(team, 'liens'), 'amend', { type: 'spun_off_from' });
  assert.deepEqual(await storedLinks(world), ['alvea spun_off_from optique-fictive']);
  await undo(team, accepted);
  await storedRow(world, 'register.actor', { slug: 'optique-fictive', state: 'withdrawn' });
  await decide(team, await openItem(team, 'liens'), 'refuse');
  assert.deepEqual(await storedLinks(world), []);

  await answerSurvey(world.visitor(), link, {
    linked_incubators: 'Couvarium',
    linked_partners: 'Grandex\nGRANDEX',
    author: 'Zoé (fictive)',
    email: 'zoe@alvea.invalid',
  });
  await decideAll(team, 'origine=liens', 'accept');
  assert.deepEqual(await storedLinks(world), ['alvea incubated_by couvarium', 'alvea partner_of grandex']);
  assert.equal((await headline(team))[0], 1);

  await save(team, [(await rowsOf(team, 'q=Grandex'))[0], { visibility: 'Équipe seulement' }]);
  for (const page of [await open(), await world.visitor().get(link)])
    assert.doesNotMatch(page.body, /Grandex/);
  await propose({ linked_incubators: '' });
  await decide(team, await openItem(team, 'liens'), 'accept');
  assert.deepEqual(await storedLinks(world), ['alvea partner_of grandex']);
  assert.deepEqual(await storedRows(world, 'register.link_proposal', { state: 'waiting' }), []);
});
