import assert from 'node:assert/strict';
import { applicationWords } from '#outreach/applications/messages.ts';
import { hashedAddress } from '#people/mail-status/rules.ts';
import { mailingWords } from '#people/outbox/mailing.messages.ts';
import { companyAddressees } from '#register/public.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import {
  addColleague,
  companyWithManager,
  followSignInLink,
  openPerson,
  signInAs,
} from '../../../test/harness/company-steps.ts';
import { fills } from '../../../test/harness/funding-steps.ts';
import { decide, itemKeys, openItem, undo } from '../../../test/harness/inbox-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import {
  applyFor,
  emailOf,
  nameOf,
  openPlaceCall,
  signUpLink,
  siretOf,
} from '../../../test/harness/place-steps.ts';
import { lastEntry, outbox, storedMail, storedRow, storedRows } from '../../../test/harness/stored.ts';
import { createSurvey } from '../../../test/harness/survey-steps.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { homeWords } from '../home/messages.ts';
import { peopleRefusals, peopleWords as w } from './messages.ts';

const people = '/mon-entreprise/equipe';
const leo = { name: 'Léo Petit (fictif)', email: 'leo@brassik.invalid' };
const zoe = 'Zoé Martin (fictive)';
const siren = siretOf(1).slice(0, 9);

onPeople(
  'a founder hands over: her access, links and mail end, and her successor gets them all',
  async (world) => {
    const { id, email, manager, team } = await companyWithManager(world, { fields: { siren } });
    const { rank } = await storedRow(world, 'register.actor', { id });
    const call = await openPlaceCall(team, '/places', { prize: 'list', places: '1' });
    await fills(world.visitor(), `${call}/inscription`, {
      name: zoe,
      email,
      organisation: 'Brassik',
      siret: siretOf(1),
    });
    const draft = await fills(manager, await signUpLink(world, email), {});
    const filed = await manager.send(draft.form(applicationWords.submit), { reply1: 'Vendre' });
    const application = filed.path.replace(/\?.*/, '');
    (await manager.get('/mon-entreprise')).find('region', homeWords.ongoing).link('Cap sur Lisbonne');
    assert.equal((await manager.get('/mon-espace')).root.querySelector('.key-figures strong')?.text, '1');

    await createSurvey(team);
    await fills(team, `/territoire/acteurs/selection/enquete?ligne=${rank}`, {});
    const survey = await manager.send(
      (await manager.get('/mon-entreprise')).form('Répondre, Enquête annuelle 2026'),
    );
    assert.match(survey.withStatus(200).path, /questionnaire/);

    await addColleague(manager, leo);
    const { visitor: colleague, home } = await followSignInLink(world, leo.email);
    assert.equal(home.has('region', homeWords.ongoing), false);
    assert.equal((await colleague.get(application)).status, 403);
    assert.equal((await colleague.get(`${people}?personne=nouvelle`)).status, 403);

    const own = await openPerson(manager, await manager.get(people), zoe);
    const demoted = await manager.send(own.form(w.save), { access: 'company_member' });
    assert.deepEqual(demoted.refusals(peopleRefusals), { access: 'LAST_MANAGER' });
    const leaving = await manager.follow(own, w.leave);
    const successor = leaving.root.querySelector('[name=successor]')?.getAttribute('value') ?? '';
    const kept = await manager.send(leaving.form(w.leave), { successor, shares: false });
    assert.deepEqual(kept.refusals(peopleRefusals), { shares: 'LAST_READER' });
    await manager.send(leaving.form(w.leave), { successor });
    assert.partialDeepStrictEqual(await lastEntry(world), { event: 'contact.left', role: 'company_manager' });

    assert.equal((await manager.get(application)).status, 403);
    for (const path of [people, survey.path]) assert.equal((await manager.get(path)).status, 404, path);
    assert.equal((await colleague.get(application)).status, 200);
    (await colleague.get(people)).link(w.add);
    for (const kind of ['general', 'dues'] as const)
      assert.partialDeepStrictEqual((await companyAddressees(world.ctx, [id], kind)).get(id), [leo]);
    const contact = await storedRow(world, 'register.contact', { email: leo.email, main: true });
    assert.equal((await storedRow(world, 'register.survey_invitation'))['contact_id'], contact['id']);
  },
);

onPeople('a typed SIRET only proposes a link, and a link opens no application', async (world) => {
  const { name, slug, manager, team } = await companyWithManager(world, { fields: { siren } });
  const call = await openPlaceCall(team, '/places', { prize: 'list', places: '1' });
  const { visitor: stranger, id } = await applyFor(world, call, 1);
  const application = `${call}/dossiers/${id}`;
  assert.equal((await stranger.get(`${people}?entreprise=${slug}`)).status, 404);
  (await stranger.get('/mon-entreprise')).lacks(name);
  (await manager.get(people)).lacks(emailOf(1));

  const item = await openItem(team, 'acces');
  assert.equal(item.root.querySelector('[name=invites][checked]'), null);
  const accepted = await decide(team, item, 'accept', { invites: true });
  (await stranger.get('/mon-entreprise')).find('region', homeWords.ongoing).link('Cap sur Lisbonne');
  assert.equal((await manager.get(application)).status, 403);
  (await manager.get('/mon-entreprise/historique')).lacks('Cap sur Lisbonne');
  // The manager can neither take the applications, nor redirect them to another address.
  const form = (await openPerson(manager, await manager.get(people), 'Porteur 1')).form(w.save);
  await manager.post(form.action, {
    ...form.fields,
    email: 'moi@brassik.invalid',
    shares: 'yes',
    access: 'company_manager',
  });
  assert.equal((await storedRows(world, 'people.person', { email: 'moi@brassik.invalid' })).length, 0);

  await stranger.send((await stranger.get(people)).form((lang) => `${w.unlink[lang]}, ${nameOf(1)}`));
  (await stranger.get('/mon-entreprise')).shows(w.otherApplications);
  await stranger.send((await stranger.get(people)).form((lang) => `${w.link[lang]}, ${nameOf(1)}`));
  const shared = await openPerson(stranger, await stranger.get(people), zoe);
  await stranger.send(shared.form(w.save), { shares: true });
  assert.equal((await manager.get(application)).status, 200);
  await stranger.send((await stranger.get(shared.path)).form(w.save), { shares: false });
  assert.equal((await manager.get(application)).status, 403);

  await undo(team, accepted);
  assert.equal((await stranger.get(people)).status, 404);
  assert.equal((await stranger.get(application)).status, 200);
  assert.equal(itemKeys(await team.get('/territoire/a-traiter?origine=acces')).length, 1);
});

onPeople(
  'a corrected address gets the dues reminder by name, even after unsubscribing from other mail',
  async (world) => {
    const { id, slug, manager, team } = await companyWithManager(world);
    const { rank } = await storedRow(world, 'register.actor', { id });
    await saveForm(team, `/territoire/acteurs/selection/adhesion?ligne=${rank}`, { dues: '150' });
    await sqlOn(world, `update register.membership set email = 'compta@brasik.invalid'`);
    const email = 'compta@brassik.invalid';
    const form = await openPerson(manager, await manager.get(people), 'compta@brasik.invalid');
    await manager.send(form.form(w.save), { name: 'Inès (fictive)', email });
    assert.equal((await storedRow(world, 'register.membership'))['email'], email);

    await sqlOn(world, 'insert into people.unsubscription values ($1, now())', [
      hashedAddress(email).mailboxHash,
    ]);
    const write = async (list: string, subject: string, filter = '') =>
      team.send(
        (await team.get(`${list}/selection/courriel?selection=tout${filter}`)).form(mailingWords.send),
        {
          subject,
          text: 'Bonjour {nom_du_destinataire},\nMerci.',
        },
      );
    await write('/territoire/adherents', 'Cotisation', '&paiement=non');
    assert.match(
      (await storedMail(world, { subject: 'Cotisation', to: email })).body,
      /^Bonjour Inès \(fictive\),/,
    );
    await write('/territoire/contacts', 'Nouvelles');
    assert.equal((await outbox(world, { subject: 'Nouvelles', to: email })).length, 0);
    assert.equal((await outbox(world, { subject: 'Nouvelles' })).length, 1);

    // A mistyped invitation stops working when the team corrects it, in the company's list or among its contacts.
    await addColleague(manager, { ...leo, email: 'leo@brasik.invalid' });
    const { visitor: wrong } = await followSignInLink(world, 'leo@brasik.invalid');
    const typo = await openPerson(team, await team.get(`/acteurs/${slug}/equipe`), leo.name);
    await team.send(typo.form(w.save), { email: leo.email });
    assert.equal((await wrong.get(people)).status, 404);
    const { visitor: right } = await followSignInLink(world, leo.email);
    const contact = await storedRow(world, 'register.contact', { email: leo.email });
    await saveForm(team, `/acteurs/${slug}/contacts/${contact['id']}`, { email: 'autre@brassik.invalid' });
    assert.equal((await right.get(people)).status, 404);

    const gone = await team.follow(
      await openPerson(team, await team.get(`/acteurs/${slug}/equipe`), 'Inès (fictive)'),
      w.remove,
    );
    const successor = gone.root.querySelector('[name=successor]')?.getAttribute('value') ?? '';
    await team.send(gone.form(w.remove), { successor });
    assert.deepEqual((await companyAddressees(world.ctx, [id], 'dues')).get(id), [
      { name: zoe, email: 'zoe@brassik.invalid' },
    ]);
  },
);

onPeople(
  'a post changes only the company that it names, and an account’s new address follows',
  async (world) => {
    const first = await companyWithManager(world);
    const { team, email } = first;
    const second = await companyWithManager(world, {
      name: 'Lezia (fictive)',
      email: 'ana@lezia.invalid',
      team,
    });
    await addColleague(second.manager, { name: zoe, email });
    const { visitor } = await signInAs(world, email);
    const form = (await visitor.get(`${people}?entreprise=${first.slug}&personne=nouvelle`)).form(w.add);
    const post = async (query: string) =>
      (await visitor.post(`${people}?personne=nouvelle${query}`, { ...form.fields, ...leo })).status;
    assert.deepEqual([await post(''), await post(`&entreprise=${second.slug}`)], [404, 403]);
    await visitor.send(form, leo);
    assert.equal((await storedRow(world, 'register.contact', { email: leo.email }))['actor_id'], first.id);
    const mandate = await storedRow(world, 'people.mandate', { id: (await lastEntry(world)).mandateId });
    assert.equal(mandate['organisation_id'], first.id);

    await sqlOn(world, `update people.person set email = 'zoe@ailleurs.invalid' where email = $1`, [email]);
    assert.equal((await storedRows(world, 'register.contact', { email: 'zoe@ailleurs.invalid' })).length, 2);
  },
);
