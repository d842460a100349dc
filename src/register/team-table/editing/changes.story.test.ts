import assert from 'node:assert/strict';
import { closedWords, mailingWords } from '#people/outbox/mailing.messages.ts';
import { actorFinder } from '#register/actors/actors/finder.queries.ts';
import { valueWords } from '#register/actors/actors/values.messages.ts';
import { closureWords } from '#register/actors/core/closure.rules.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { invitationWords } from '#register/for-companies/survey/messages.ts';
import { listedNames, saveForm } from '../../../../test/harness/actor-steps.ts';
import { criteriaFields, publishCohort, writeRules } from '../../../../test/harness/champions-steps.ts';
import { importFacts } from '../../../../test/harness/fact-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { mailedTo, openMail } from '../../../../test/harness/list-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { createSurvey } from '../../../../test/harness/survey-steps.ts';
import { rowsOf, save, undo } from '../../../../test/harness/table-steps.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';

/** Alpha closed, Beta will close next year, and Gamma is active. Each has a contact and is a member. */
async function withCompanies(world: World) {
  world.at('2026-11-24T09:00:00Z');
  const lead = await world.enter('mandate/territory-lead');
  const list = 'Nom;Type;Fin d’activité\nAlpha;PME;2026\nBeta;PME;\nGamma;PME;\n';
  await confirmImport(lead, await judgeList(lead, list));
  await saveForm(lead, '/acteurs/beta/modifier', { active_until: '2027-03' });
  for (const slug of ['alpha', 'beta', 'gamma'])
    await saveForm(lead, `/acteurs/${slug}/contacts/nouveau`, { email: `${slug}@exemple.invalid` });
  await saveForm(lead, '/territoire/acteurs/selection/adhesion?selection=tout', { closed: 'include' });
  return lead;
}

async function membersIn(world: World, year: number) {
  const rows = await sqlOn<{ slug: string }>(
    world,
    'select slug from register.membership join register.actor as a on a.id = actor_id where year = $1 order by 1',
    [year],
  );
  return rows.map((row) => row.slug);
}

const sentTo = async (world: World, subject: string) =>
  (await mailedTo(world, subject)).map((address) => address.split('@')[0]);

onPeople('closed and archived companies are left out of renewals and mailings by default', async (world) => {
  const lead = await withCompanies(world);
  await saveForm(lead, '/territoire/acteurs/selection/adhesion?selection=tout', { year: '2025' });
  assert.deepEqual(await membersIn(world, 2025), ['beta', 'gamma']);

  const survey = await createSurvey(lead, { title: 'Enquête' });
  const invitation = () => lead.get('/territoire/acteurs/selection/enquete?selection=tout');
  await lead.send((await invitation()).shows(filled(closedWords.question, 1)).form(invitationWords.send));
  assert.deepEqual(await sentTo(world, 'Enquête'), ['beta', 'gamma']);
  await lead.send((await invitation()).form(invitationWords.send), { closed: 'include' });
  await lead.send(
    (await lead.get(`${survey}/invitations/relance?selection=tout`)).form(invitationWords.send),
  );
  const mails = await sqlOn(world, `select from people.outbox_message where recipient like 'alpha@%'`);
  assert.equal(mails.length, 1, 'invited on purpose, and not reminded');

  await lead.post('/acteurs/gamma/archiver', { reason: 'Partie' });
  const members = '/territoire/adherents?annee=2026';
  (await lead.get(members)).shows(closureWords.closed, closureWords.archived);
  const dues = async () => (await openMail(lead, await lead.get(members), 'tout')).form(mailingWords.send);
  await lead.send(await dues(), { subject: 'Cotisation', text: 't' });
  assert.deepEqual(await sentTo(world, 'Cotisation'), ['beta']);
  const { action, fields } = await dues();
  const { closed: _, ...unanswered } = fields;
  await lead.post(action, { ...unanswered, subject: 'Sans réponse', text: 't' });
  assert.deepEqual(await sentTo(world, 'Sans réponse'), ['beta']);
  await lead.send(await dues(), { subject: 'Tous', text: 't', closed: 'include' });
  assert.deepEqual(await sentTo(world, 'Tous'), ['alpha', 'beta', 'gamma']);
  const alone = await openMail(lead, await lead.get('/territoire/acteurs?q=alpha'), 'tout');
  await lead.send(alone.form(mailingWords.send), { subject: 'Seule', text: 't', closed: 'include' });
  assert.deepEqual(await sentTo(world, 'Seule'), ['alpha']);

  const renewal = () => lead.get('/territoire/adherents/selection/renouvellement?annee=2026&selection=tout');
  await lead.send((await renewal()).shows(filled(closedWords.question, 2)).form(memberWords.renew));
  assert.deepEqual(await membersIn(world, 2027), ['beta']);
  const form = (await renewal()).form(memberWords.renew);
  await lead.send(form, { closed: 'include' });
  assert.deepEqual(await membersIn(world, 2027), ['alpha', 'beta', 'gamma']);
});

onPeople('a closed company is marked, and does not head the champions', async (world) => {
  const [lead, visitor] = [await withCompanies(world), world.visitor()];
  await importFacts(lead, 'Nom;CA 2025\nAlpha;30 M€\nBeta;20 M€\n');
  const cohort = await publishCohort(
    lead,
    await writeRules(lead, 'Promo', criteriaFields('turnover >= 5 M€')),
  );
  const link = (await lead.get('/acteurs/gamma/liens')).root.querySelector('form:has([name=to])');
  await lead.post(link?.getAttribute('action') ?? '', {
    type: 'partner_of',
    to: 'Alpha',
    once: 'un-lien-vers-alpha',
  });
  const paths = [
    '/acteurs',
    '/acteurs/alpha',
    '/acteurs/gamma',
    '/recherche?q=alpha',
    '/champions',
    cohort.path,
  ];
  for (const path of paths) (await visitor.get(path)).shows(closureWords.closed);
  (await visitor.get('/acteurs?q=beta')).lacks(closureWords.closed);
  assert.ok((await visitor.get('/acteurs/suggestions?q=alpha')).body.includes(closureWords.closed.fr));
  assert.deepEqual(
    (await rowsOf(lead)).map((row) => row.closure),
    [closureWords.closed.fr, undefined, undefined],
  );
  const names = async (path: string, selector: string) =>
    (await visitor.get(path)).root.querySelectorAll(selector).map((one) => one.text);
  for (const sort of ['name', 'turnover'])
    assert.deepEqual(await names(`/champions?sort=${sort}`, '.champion h3'), ['Beta', 'Alpha']);
  assert.deepEqual(await names('/', '.home-companies h3'), ['Beta']);
});

onPeople(
  'a former name finds its company, unless it was a mistake or the company is team only',
  async (world) => {
    const [lead, visitor] = [await withCompanies(world), world.visitor()];
    const found = (name: string) => listedNames(visitor, `/acteurs.json?q=${name}`);
    const rename = async (from: string, name: string) => {
      world.at(new Date(world.ctx.now().getTime() + 1000).toISOString());
      return save(lead, [(await rowsOf(lead, `q=${from}`))[0], { name }]);
    };
    assert.deepEqual(await found('gamma'), ['Gamma']);
    await rename('gamma', 'Orvanne');
    assert.deepEqual(await found('gamma'), ['Orvanne']);
    const reconciled = `/api/reconciliation/acteurs?queries=${encodeURIComponent('{"q":{"query":"Gamma"}}')}`;
    for (const path of ['/recherche?q=gamma', '/acteurs/suggestions?q=gamma', reconciled])
      assert.match((await visitor.get(path)).body, /Orvanne/, path);
    assert.doesNotMatch((await visitor.get('/acteurs/suggestions?q=gam')).body, /Gamma/, 'it is not shown');
    assert.equal((await rowsOf(lead, 'q=gamma'))[0]?.cells['name'], 'Orvanne');
    (await lead.get('/territoire/adherents?q=gamma')).shows('Orvanne');
    assert.equal((await actorFinder(world.ctx))({ name: 'Gamma' }).actor?.name, 'Orvanne');

    await undo(lead, await rename('orvanne', 'Kerlum'));
    assert.deepEqual(await found('kerlum'), []);
    await rename('orvanne', 'Zephyx');
    const choice = (await lead.get('/acteurs/gamma/valeurs/name')).form(valueWords.save);
    await lead.send(choice, { mistakes: ['Orvanne'] });
    assert.deepEqual([await found('orvanne'), await found('gamma')], [[], ['Zephyx']]);
    assert.equal((await actorFinder(world.ctx))({ name: 'Orvanne' }).actor, null);

    await saveForm(lead, '/acteurs/gamma/modifier', { visibility: 'team' });
    assert.deepEqual(await found('gamma'), []);
    assert.equal((await rowsOf(lead, 'q=gamma')).length, 1);
  },
);
