import assert from 'node:assert/strict';
import type { Mail } from '#kit/context/mail.ts';
import { deliverOutbox } from '#people/outbox/delivery.actions.ts';
import { companySettingsPath, joiningPath } from '#register/community/companies/settings.rules.ts';
import { announceMemberships } from '#register/community/memberships/announcements.actions.ts';
import { mergedDuesWords } from '#register/community/memberships/merges.messages.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { historyWords } from '#register/directory/panel/messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { companyWithManager, signInAs } from '../../../../test/harness/company-steps.ts';
import { decide, openItem, undo } from '../../../../test/harness/inbox-steps.ts';
import { exported, openMail, sendMail } from '../../../../test/harness/list-steps.ts';
import { mergeProfiles } from '../../../../test/harness/merge-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { mailWithAttachments } from '../../../../test/harness/sent-mail.ts';
import { lastEntry, outbox, storedMail, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { receiptWords } from '../submissions/messages.ts';
import { joiningRefusals, joiningWords as w } from './messages.ts';

const tab = '/mon-entreprise/adhesion';
const paymentUrl = 'https://paiement.example/adhesion';
const terms = { 'rates-1-category': 'Start-up', 'rates-1-cents': '150', paymentUrl };
const site = 'http://localhost:3000';

onPeople(
  'the public form is offered once the team opens it, waits, and gives no account unasked',
  async (world) => {
    const [visitor, team] = [world.visitor(), await world.enter('mandate/territory-lead')];
    const email = 'ana@thau.invalid';
    const answers = { name: 'Thau Aqua', kind: 'startup', author: 'Ana (fictive)', email };
    assert.equal((await visitor.post(joiningPath, answers)).status, 404);
    await saveForm(team, companySettingsPath, { ...terms, joining: 'everybody' });
    const form = (await visitor.follow(await visitor.get('/acteurs'), memberWords.join)).form(w.send);
    const refused = await visitor.send(form, { ...answers, siren: '123', email: 'ana' });
    assert.equal(refused.status, 422);
    await visitor.send(form, answers);
    assert.deepEqual(await storedRows(world, 'register.membership'), []);
    assert.equal((await storedMail(world, { to: email })).subject, receiptWords.membership.subject.fr);

    const done = await decide(team, await openItem(team, 'ajouts'), 'accept', { invitesAuthor: false });
    assert.partialDeepStrictEqual(await storedRow(world, 'register.membership', { email }), {
      year: 2026,
      category: 'Start-up',
      paid: false,
    });
    await announceMemberships(world.ctx, site);
    assert.equal(
      (await outbox(world, { to: email })).filter(({ body }) => body.includes(paymentUrl)).length,
      1,
    );
    assert.deepEqual(await storedRows(world, 'people.person', { email }), []);
    await undo(team, done);
    assert.deepEqual(await storedRows(world, 'register.membership'), []);
    for (const rank of [1, 2, 3, 4]) await visitor.send(form, { ...answers, name: `Thau ${rank}` });
    assert.equal((await visitor.send(form, { ...answers, name: 'Thau 5' })).status, 429);
  },
);

onPeople('a request under a listed name is attached to that company, as proposed', async (world) => {
  const [visitor, team] = [world.visitor(), await world.enter('mandate/territory-lead')];
  await saveForm(team, '/acteurs/nouveau', { name: 'Thau Aqua', kind: 'startup' });
  await saveForm(team, companySettingsPath, { ...terms, joining: 'everybody' });
  const answers = { name: 'THAU AQUA', kind: 'startup', author: 'Ana (fictive)', email: 'ana@thau.invalid' };
  await visitor.send((await visitor.get(joiningPath)).form(w.send), answers);
  await decide(team, await openItem(team, 'ajouts'), 'accept');
  const { id } = await storedRow(world, 'register.actor');
  await storedRow(world, 'register.membership', { actor_id: id });
  assert.deepEqual(await storedRows(world, 'people.person', { email: answers.email }), []);
});

onPeople(
  'a manager joins and renews in one click, and gets a receipt that stays as issued',
  async (world) => {
    const { id, slug, email, manager, team } = await companyWithManager(world);
    const home = () => manager.get('/mon-entreprise');
    assert.ok(!(await home()).has('button', w.join));
    await saveForm(team, companySettingsPath, { ...terms, joining: 'companies', 'rates-1-cents': '100' });
    const stale = (await home()).form(w.join);
    await saveForm(team, companySettingsPath, terms);
    assert.deepEqual((await manager.send(stale)).refusals(joiningRefusals), { _form: 'OFFER_CHANGED' });
    await manager.send((await home()).form(w.join));
    assert.partialDeepStrictEqual(await lastEntry(world), {
      event: 'membership.joined',
      role: 'company_manager',
    });
    assert.equal((await home()).link(w.pay), paymentUrl);
    await storedMail(world, { to: email, body: paymentUrl });

    const { id: membership } = await storedRow(world, 'register.membership', { actor_id: id });
    await saveForm(team, `/territoire/adherents/${membership}`, { paid: 'yes' });
    for (const _ of [1, 2]) await runTask(world, 'memberships', { publicUrl: site });
    const [mailed, ...others] = await mailWithAttachments(world);
    assert.deepEqual([mailed?.to, others], [email, []]);
    await saveForm(team, `/acteurs/${slug}/modifier`, { name: 'Brasserie K' });
    const address = (await manager.get(tab)).link(w.receipt);
    for (const answer of [
      await manager.raw(address),
      await team.raw(`/territoire/adherents/${membership}/recu`),
    ])
      assert.ok(
        Buffer.from(await answer.arrayBuffer()).equals(mailed?.attachments?.[0]?.content ?? Buffer.of()),
      );
    const other = await companyWithManager(world, {
      name: 'Thau (fictive)',
      email: 'ana@thau.invalid',
      team,
    });
    assert.equal((await other.manager.raw(address)).status, 404);

    await saveForm(team, `/territoire/adherents/${membership}`, { dues: '120' });
    assert.equal((await manager.raw(address)).status, 404);
    await manager.send((await manager.get(tab)).form(w.getReceipt));
    assert.match(
      String((await storedRow(world, 'register.dues_receipt', { number: 2 }))['document']),
      /remplace le reçu n° 1/,
    );

    const renewed = await manager.send((await home()).form(w.renew));
    await storedRow(world, 'register.membership', { actor_id: id, year: 2027 });
    await manager.send(renewed.form(w.cancel));
    assert.equal((await storedRows(world, 'register.membership')).length, 1);
    await storedMail(world, {
      to: email,
      subject: 'Digital Grenoble : adhésion 2027 de Brasserie K annulée',
    });
    (await manager.get('/mon-entreprise/historique')).shows(historyWords.membership, historyWords.receipt);

    // A reminder belongs to one year's list.
    await other.manager.send((await other.manager.get('/mon-entreprise')).form(w.join));
    const members = (year: number) => team.get(`/territoire/adherents?annee=${year}`);
    await saveForm(team, '/territoire/adherents/nouvelle', { organisation: other.name, year: '2027' });
    await sendMail(
      team,
      await openMail(team, await team.get('/territoire/adherents?annee=2027&paiement=non'), 'tout'),
    );
    await storedRow(world, 'register.sent_mail', { dues_year: 2027 });
    const today = /\d\d(\/11\/|\snov\S*\s)2026/;
    assert.match((await members(2027)).text, today);
    assert.doesNotMatch((await members(2026)).text, today);

    // After a merge, the year's dues are owed once.
    const price = ' (Start-up · 150 €)';
    const compared = await team.get(`/acteurs/doublons/${slug}/${other.slug}`);
    compared.shows(mergedDuesWords.wouldDrop.fr(2026, other.name, price));
    compared.lacks(mergedDuesWords.wouldDrop.fr(2027, other.name, price));
    await mergeProfiles(team, [slug, other.slug], other.name);
    const dropped = mergedDuesWords.dropped.fr(2026, price);
    (await team.get(`/acteurs/${other.slug}?historique=50`)).shows(dropped);
    (await world.visitor().get(`/acteurs/${other.slug}`)).lacks(dropped);
    const merged = await other.manager.get('/mon-entreprise');
    merged.shows(w.paid);
    merged.lacks(w.dues.fr(2026));
    assert.deepEqual(
      (await exported(team, await members(2026))).map((row) => row[memberWords.payment.fr]),
      [memberWords.paid.fr],
    );
  },
);

onPeople(
  'a membership that the team records is announced, and every mail names who sends it',
  async (world) => {
    const { name, email, team } = await companyWithManager(world);
    await sqlOn(world, `update people.outbox_message set subject = 'Objet', body = 'Texte'`);
    for (const year of ['2024', '2026'])
      await saveForm(team, '/territoire/adherents/nouvelle', { organisation: name, year });
    await announceMemberships(world.ctx, site);
    await signInAs(world, email);
    const sent: Mail[] = [];
    await deliverOutbox(world.ctx, { send: async (mail) => void sent.push(mail) });
    assert.equal(sent.length, 3, 'the invitation, this year’s membership and the sign-in link');
    for (const { subject, text, fromName = '' } of sent) {
      assert.ok(fromName !== '' && `${subject} ${text}`.includes(fromName), text);
      assert.doesNotMatch(`${fromName} ${subject} ${text}`, /Totem|\{site\}/);
    }
  },
);

onPeople('the inbox warns that a merge sets an unpaid membership aside', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  for (const name of ['Thau Aqua', 'Thau Aqua SAS']) {
    await team.post('/acteurs/nouveau', { name, kind: 'startup', commune: 'Sète', distinct: 'yes' });
    await saveForm(team, '/territoire/adherents/nouvelle', { organisation: name, year: '2026' });
    world.at('2026-11-23T10:00:00Z');
  }
  (await openItem(team, 'doublons')).shows(mergedDuesWords.wouldDrop.fr(2026, 'Thau Aqua SAS', ''));
});
