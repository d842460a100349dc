import assert from 'node:assert/strict';
import { createApp } from '#app/app.ts';
import { agendaWords } from '#events/agenda/messages.ts';
import { mailingRefusals, templateWords } from '#people/outbox/mailing.messages.ts';
import { mailStatusesOf } from '#people/public.ts';
import { issuePersonalLinks } from '#people/sign-in/operator.actions.ts';
import { wishWords } from '#register/for-companies/joining/messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { outbox, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import {
  askToJoin,
  confirmAddress,
  join,
  subscriberLinks,
} from '../../../../test/harness/subscriber-steps.ts';
import { tablesWith } from '../../../../test/harness/tables-with.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import { Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { joinPath } from '../companies/settings.rules.ts';
import { subscribeRefusals, subscribeWords as w } from './messages.ts';
import { subscribePath, subscriberLimits, subscribeSettingsPath } from './rules.ts';

const table = 'register.subscriber';
const [ines, later] = ['ines@courrier.invalid', 'i.tarvel@ecole.invalid'];

async function statusOf(world: World, email: string): Promise<string | undefined> {
  return (await mailStatusesOf(world.ctx, [email])).get(email)?.status;
}

onPeople('a student joins in her own name, corrects her details, moves and leaves', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await saveForm(lead, subscribeSettingsPath, {
    profiles: 'Étudiant, Mentor',
    welcomeFr: 'Bienvenue à bord',
  });
  const person = world.visitor();
  const form = await person.get(subscribePath);
  const typed = { email: ines, firstName: 'Inès', lastName: 'Tarvel', profile: 'Étudiant' };
  (await person.send(form.form(w.join), typed)).shows(w.checkMail);
  assert.deepEqual(await storedRows(world, table, { state: 'listed' }), []);
  assert.doesNotMatch((await outbox(world, { to: ines }))[0]?.body ?? '', /Tarvel/);

  const own = await confirmAddress(world, ines);
  own.shows(w.subscribed, 'Bienvenue à bord');
  assert.partialDeepStrictEqual(await storedRow(world, table, {}), {
    name: 'Inès Tarvel',
    tags: ['Étudiant'],
    consent_source: 'form',
    consented_on: '2026-11-23',
  });
  assert.deepEqual(await storedRows(world, 'register.actor'), []);
  (await person.get('/recherche?q=tarvel')).lacks('Inès');

  await person.send(own.form(w.save), { organisation: 'École des mines' });
  await person.send(own.form(w.sendLink), { email: later });
  await storedRow(world, table, { state: 'listed', email: ines });
  const moved = await confirmAddress(world, later);
  assert.partialDeepStrictEqual(await storedRow(world, table, {}), {
    email: later,
    name: 'Inès Tarvel',
    organisation: 'École des mines',
    consent_source: 'form',
  });
  assert.equal((await person.get(own.path)).status, 404);

  (await person.send(moved.form(w.confirmLeave))).shows(w.left);
  assert.deepEqual(await storedRows(world, table), []);
  assert.equal(await statusOf(world, later), 'unsubscribed');
  await askToJoin(world, { email: later });
  assert.equal(await statusOf(world, later), 'unsubscribed');
  await confirmAddress(world, later);
  assert.equal(await statusOf(world, later), undefined);
});

onPeople('the holder of a personal link who unsubscribed can subscribe again', async (world) => {
  const { path } = await join(world, { email: ines });
  const api = await apiAs(world, 'territory-lead');
  await api.done('POST', '/mail-statuses', { email: ines, status: 'objected' });
  const person = world.visitor();
  (await person.send((await person.get(path)).form(w.subscribeAgain))).shows(w.subscribed);
  assert.deepEqual(await storedRows(world, 'people.mail_refusal'), []);
});

onPeople('subscribing to one territory leaves an unsubscription in force for the others', async (world) => {
  await territoryLead(world, 'Armor fictif', 'armor@exemple.invalid');
  const id = String((await storedRow(world, 'people.organisation', { name: 'Armor fictif' }))['id']);
  const own = await join(world, { email: ines });
  await world.visitor().send(own.form(w.confirmLeave));
  (await join(world, { email: ines })).shows(w.subscribed);
  const statuses = await mailStatusesOf({ db: world.ctx.db, territory: { id } }, [ines]);
  assert.deepEqual(statuses.get(ines), { status: 'objected', since: '2026-11-23', source: 'person' });
});

onPeople('a stranger’s requests change nothing, are limited, and expire like subscribers', async (world) => {
  const own = await join(world, { email: ines, lastName: 'Tarvel' });
  for (let count = 1; count < subscriberLimits.requestsPerAddress; count += 1)
    (await askToJoin(world, { email: ines, lastName: `Autre ${count}` })).shows(w.checkMail);
  const refused = await askToJoin(world, { email: 'Ines+1@courrier.invalid' });
  assert.equal(refused.status, 429);
  (await world.visitor().get(own.path)).shows('Tarvel');

  await askToJoin(world, { email: later });
  world.at('2026-12-01T12:00:00Z');
  await runTask(world, 'retention.subscription-requests');
  assert.deepEqual(await tablesWith(world, later), []);
  await storedRow(world, table, {});
  world.at('2029-11-24T12:00:00Z');
  await runTask(world, 'retention.register.subscriber');
  assert.ok(!(await tablesWith(world, ines)).includes(table));
});

onPeople('an event’s box is confirmed from its mail, and left empty withdraws nothing', async (world) => {
  const api = await apiAs(world, 'territory-lead');
  const register = async (title: string, news: boolean): Promise<void> => {
    const fields = {
      title,
      startsAt: '2027-03-04T09:00:00Z',
      venue: 'online',
      place: 'https://visio.invalid',
    };
    const { id } = await api.done('POST', '/events', { ...fields, takesRegistrations: true });
    await sqlOn(world, `update events.event set state = 'published'`);
    const visitor = world.visitor();
    const form = (await visitor.get(`/agenda/${id}`)).form(agendaWords.register);
    assert.equal(
      (await visitor.send(form, { name: 'Inès Tarvel', email: ines, ...(news && { news }) })).status,
      200,
    );
  };
  await register('Atelier', false);
  assert.deepEqual(await storedRows(world, table), []);
  await register('Apéro', true);
  assert.equal((await outbox(world, { to: ines })).length, 2);
  assert.equal((await subscriberLinks(world, ines)).length, 1);
  await confirmAddress(world, ines);
  await register('Forum', false);
  await register('Salon', true);
  assert.equal((await subscriberLinks(world, ines)).length, 1);
  await storedRow(world, table, {
    state: 'listed',
    name: 'Inès Tarvel',
    first_name: 'Inès',
    consent_source: 'event',
  });
  assert.equal(await statusOf(world, ines), undefined);
});

onPeople('the form is closed after an upgrade until the team opens it, and without mail', async (world) => {
  await sqlOn(
    world,
    `update totem.migration set applied_at = applied_at + interval '1 day' where name > '1936'`,
  );
  const visitor = world.visitor();
  const refusals = async (from: Visitor): Promise<unknown> =>
    (await from.post(subscribePath, { email: ines })).refusals(subscribeRefusals);
  (await visitor.get(joinPath)).lacks(wishWords.news.label);
  assert.deepEqual(await refusals(visitor), { _form: 'FORM_CLOSED' });
  await saveForm(await world.enter('mandate/territory-lead'), subscribeSettingsPath, { isOpen: 'yes' });
  (await visitor.get(joinPath)).shows(wishWords.news.label);

  const withoutMail = new Visitor(createApp({ ...world.parts, demo: false }));
  (await withoutMail.get(joinPath)).lacks(wishWords.news.label);
  assert.deepEqual(await refusals(withoutMail), { _form: 'NO_MAIL' });

  await withoutMail.post(
    (await issuePersonalLinks(world.ctx, 'territory-lead@exemple.invalid', '')).link ?? '',
    {},
  );
  const news = await withoutMail.get(
    '/territoire/personnes/selection/courriel?selection=tout&modele=actualites',
  );
  news.shows(mailingRefusals.NO_MAIL_SERVER);
  news.lacks(templateWords.newsHint, templateWords.noNews);
});
