import assert from 'node:assert/strict';
import { deliverOutbox } from '#people/outbox/delivery.actions.ts';
import { mergeActWords } from '#register/actors/duplicates/merge.messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { addColleague, companyWithManager, inviteCompany } from '../../../../test/harness/company-steps.ts';
import { fills } from '../../../../test/harness/funding-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { mergeProfiles } from '../../../../test/harness/merge-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { outbox, storedRow } from '../../../../test/harness/stored.ts';
import { createSurvey } from '../../../../test/harness/survey-steps.ts';
import { rowsOf, save, undo } from '../../../../test/harness/table-steps.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';

async function roles(world: World): Promise<string[]> {
  const rows = await sqlOn<{ text: string }>(
    world,
    `select concat_ws(' ', a.slug, split_part(p.email, '@', 1), m.role) as text from people.mandate as m
    join register.actor as a on a.id = m.organisation_id join people.person as p on p.id = m.person_id where m.ends_on is null`,
  );
  return rows.map((row) => row.text).sort();
}

/** Invites the company to the survey, and answers the link that this address gets. */
async function surveyLink(world: World, team: Visitor, slug: string, email: string): Promise<string> {
  const { rank } = await storedRow(world, 'register.actor', { slug });
  await fills(team, `/territoire/acteurs/selection/enquete?ligne=${rank}`, {});
  const texts = (await outbox(world, { to: email })).map((one) => one.body).join();
  const link = /\/territoire\/questionnaire\/[\w-]{43}/.exec(texts)?.[0] ?? assert.fail(email);
  assert.equal((await world.visitor().get(link)).status, 200);
  return link;
}

onPeople('an address loses its role, links and waiting mail, whichever writer changes it', async (world) => {
  const { team, id } = await companyWithManager(world, { name: 'Alpha', email: 'a0@alpha.invalid' });
  await companyWithManager(world, { team, name: 'Beta', email: 'a0@alpha.invalid' });
  await createSurvey(team);
  const api = await apiAs(world, 'territory-lead');
  const contact = (await storedRow(world, 'register.contact', { actor_id: id }))['id'];
  const address = (rank: number): string => `a${rank}@alpha.invalid`;
  const type = async (email: string) =>
    save(team, [(await rowsOf(team, 'q=alpha'))[0], { contact_email: email }]);
  const loses = async <Done>(rank: number, write: () => Promise<Done>): Promise<Done> => {
    if (rank > 0) await inviteCompany(world, team, 'Alpha');
    const link = await surveyLink(world, team, 'alpha', address(rank));
    assert.equal((await roles(world)).length, 2);
    const done = await write();
    assert.equal((await world.visitor().get(link)).status, 404, address(rank));
    assert.deepEqual(await roles(world), ['beta a0 company_manager']);
    return done;
  };
  await loses(0, () => type(address(1)));
  await loses(1, () => saveForm(team, `/acteurs/alpha/contacts/${contact}`, { email: address(2) }));
  await loses(2, () => api.done('PATCH', `/contacts/${contact}`, { email: address(3) }));
  await loses(3, async () => {
    const file = (await team.get('/territoire/acteurs.csv')).body.replace(address(3), address(5));
    await confirmImport(team, await judgeList(team, file));
  });
  const typed = await type(address(4));
  await loses(4, () => undo(team, typed));
  await loses(5, () => api.done('DELETE', `/contacts/${contact}`));

  const sent: string[] = [];
  await deliverOutbox(world.ctx, { send: async ({ subject }) => void sent.push(subject) });
  assert.deepEqual(
    sent.map((subject) => subject.includes('Beta')),
    [true],
  );
});

onPeople(
  'a separation asks about the people added since the merge, and gives no access without an answer',
  async (world) => {
    const { team, manager } = await companyWithManager(world, { name: 'Alpha', email: 'ana@alpha.invalid' });
    await saveForm(team, '/acteurs/nouveau', { name: 'Beta', kind: 'startup' });
    await saveForm(team, '/acteurs/beta/contacts/nouveau', { name: 'Bob', email: 'bob@beta.invalid' });
    await mergeProfiles(team, ['alpha', 'beta'], 'Alpha');
    const fieldOf = async (name: string): Promise<string> =>
      `person-${(await storedRow(world, 'register.contact', { name }))['id']}`;
    const bob = (await storedRow(world, 'register.contact', { name: 'Bob' }))['id'];
    await saveForm(team, `/acteurs/alpha/contacts/${bob}`, { main: 'yes' });
    await inviteCompany(world, team, 'Alpha');
    await createSurvey(team);
    const link = await surveyLink(world, team, 'alpha', 'bob@beta.invalid');
    for (const name of ['stays', 'moves', 'both', 'silent'])
      await addColleague(manager, { name, email: `${name}@exemple.invalid`, access: 'company_manager' });

    const page = await team.get('/acteurs/beta/separation');
    page.lacks('ana@alpha.invalid');
    assert.deepEqual(page.field(await fieldOf('Bob')).values, ['absorbed']);
    assert.deepEqual(page.field(await fieldOf('silent')).values, ['unknown']);
    await team.post(page.form(mergeActWords.undoButton).action, {
      [await fieldOf('stays')]: 'survivor',
      [await fieldOf('moves')]: 'absorbed',
      [await fieldOf('both')]: 'both',
    });
    assert.deepEqual(await roles(world), [
      'alpha ana company_manager',
      'alpha both company_manager',
      'alpha stays company_manager',
      'beta bob company_member',
      'beta both company_manager',
      'beta moves company_manager',
    ]);
    assert.equal((await world.visitor().get(link)).status, 404);
    const beta = await storedRow(world, 'register.actor', { slug: 'beta' });
    await storedRow(world, 'register.contact', { name: 'moves', actor_id: beta['id'] });
    await storedRow(world, 'register.survey_invitation', { contact_id: bob, actor_id: beta['id'] });
  },
);
