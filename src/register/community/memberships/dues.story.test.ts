import assert from 'node:assert/strict';
import { type Mail, MailError } from '#kit/context/mail.ts';
import { ownMailPath } from '#kit/lists/list.ts';
import { mailStatusNames } from '#people/mail-status/messages.ts';
import { deliverOutbox } from '#people/outbox/delivery.actions.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { apiAs, faultyFields } from '../../../../test/harness/api-client.ts';
import { runRecipeTwice } from '../../../../test/harness/api-recipes.ts';
import { companyWithManager } from '../../../../test/harness/company-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { exported, openMail, sendMail } from '../../../../test/harness/list-steps.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { switchArea } from '../../../../test/harness/site-steps.ts';
import { storedMail, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { rowsOf, save } from '../../../../test/harness/table-steps.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { companySettingsPath } from '../companies/settings.rules.ts';
import { memberWords } from './messages.ts';
import { noPayment } from './payment.rules.ts';
import { membersPath } from './rules.ts';

const paymentUrl = 'https://paiement.example/adhesion';
const unpaidPath = `${membersPath}?paiement=non`;
const payment = { paidOn: '2026-03-14', paymentMethod: 'Carte', paymentReference: 'PAY-77' };

async function delivered(world: World): Promise<Mail[]> {
  const sent: Mail[] = [];
  await deliverOutbox(world.ctx, { send: async (mail) => void sent.push(mail) });
  return sent;
}

onPeople(
  'a payment arrives with its details, ends the reminder, and the renewal asks for today’s rate',
  async (world) => {
    const { name, email, manager, team } = await companyWithManager(world);
    const api = await apiAs(world, 'territory-lead');
    await delivered(world);
    await saveForm(team, companySettingsPath, {
      'rates-1-category': 'Start-up',
      'rates-1-cents': '180',
      paymentUrl,
      paymentDetails: 'Par virement',
    });
    const { id } = await api.done('POST', '/memberships', {
      organisation: name,
      year: 2026,
      category: 'startup',
      duesCents: 15_000,
    });
    const path = `/memberships/${id}`;
    assert.deepEqual(faultyFields(await api.send('PATCH', path, payment)), ['paid']);
    const request = (await manager.get('/mon-entreprise/adhesion')).link(memberWords.request);
    assert.equal((await manager.raw(request)).headers.get('content-type'), 'application/pdf');
    await sendMail(team, await openMail(team, await team.get(unpaidPath), 'tout'), 'Relance');
    await storedMail(world, { to: email, subject: 'Relance', body: paymentUrl });
    await runTask(world, 'memberships');
    await storedMail(world, { to: email, body: 'Par virement' });
    const neverReminded = async (): Promise<number> =>
      (await (await team.raw('/territoire/acteurs/lignes.json?last_reminder-vide=oui')).json()).total;
    assert.equal(await neverReminded(), 0);

    const order = {
      COMPANY: name,
      EMAIL: email,
      YEAR: '2026',
      CENTS: '15000',
      DAY: payment.paidOn,
      METHOD: 'Carte',
      REFERENCE: 'PAY-77',
    };
    const now = world.ctx.now().toISOString();
    for (const COMPANY of [name, 'Hors annuaire'])
      await runRecipeTwice(world, 'A paid membership arrives', { ...order, COMPANY });
    world.at(now);
    await runTask(world, 'memberships');
    assert.deepEqual(
      (await delivered(world)).map((one) => one.attachments?.length),
      [1],
      'only the receipt leaves',
    );
    assert.equal(await neverReminded(), 1);
    assert.match(
      String((await storedRow(world, 'register.dues_receipt'))['document']),
      /14\smars\s2026.*Carte.*PAY-77/,
    );
    assert.equal((await manager.raw(request)).status, 404);
    const rows = await exported(team, await team.get(membersPath), 'csv');
    assert.deepEqual(
      rows.map((row) => Object.values(row).slice(8, 11)),
      [Object.values(payment), Object.values(payment)],
    );

    for (const [cell, expected] of [
      ['Non', noPayment],
      ['Oui', payment],
    ] as const) {
      await save(team, [(await rowsOf(team))[0], { dues_paid_2026: cell }]);
      assert.partialDeepStrictEqual(await api.done('GET', path), expected);
    }
    const receiptStatus = async (): Promise<number> => (await team.raw(`${membersPath}/${id}/recu`)).status;
    assert.equal(await receiptStatus(), 200);
    const { id: paymentId } = await storedRow(world, 'register.dues_payment', { membership_id: id });
    await saveForm(team, `${membersPath}/${id}/paiements/${paymentId}`, { paidOn: '15/03/2026' });
    assert.equal(await receiptStatus(), 404);
    await team.send((await team.get(`${membersPath}/${id}`)).form(memberWords.issueReceipt));
    assert.equal(await receiptStatus(), 200);
    await storedRow(world, 'register.dues_receipt', { number: 2 });

    const next = async () => (await api.all('/memberships?year=2027'))[0];
    const renewal = `${membersPath}/selection/renouvellement?ligne=${id}`;
    const kept = await team.send((await team.get(renewal)).form(memberWords.renew), { price: 'last' });
    assert.equal((await next()).duesCents, 15_000);
    await team.send(kept.form(memberWords.undo));
    const fromTable = await saveForm(team, '/territoire/acteurs/selection/adhesion?selection=tout', {
      year: '2027',
    });
    assert.equal((await next()).duesCents, 18_000);
    await team.send(fromTable.form(memberWords.undo));
    await team.send((await team.get(renewal)).form(memberWords.renew));
    assert.partialDeepStrictEqual(await next(), { duesCents: 18_000, paid: false, ...noPayment });
    const marking = await team.get(`${membersPath}/selection/paiement?annee=2027&selection=tout`);
    const marked = await team.send(marking.form(memberWords.markPaid), payment);
    assert.partialDeepStrictEqual(await next(), payment);
    await team.send(marked.form(memberWords.undo));
    await storedRow(world, 'register.membership', { year: 2027, paid: false });
  },
);

onPeople(
  'a membership entered before its company is linked to it, until that import is undone',
  async (world) => {
    const [team, api] = [await world.enter('mandate/territory-lead'), await apiAs(world, 'territory-lead')];
    for (const organisation of ['moanalab', 'Rava Drones SAS', 'Kaori', 'Aito'])
      await api.done('POST', '/memberships', { organisation, year: 2026, paid: true });
    const unlinked = async (): Promise<string[]> =>
      (await api.all('/memberships')).flatMap((one) => (one.actorId ? [] : one.organisation)).sort();
    const draft = await judgeList(team, 'Nom;Type\nMoanalab;PME\nRava Drones;PME\nAito Solaire;PME\n');
    await confirmImport(team, draft);
    assert.equal((await exported(team, await team.get('/territoire/acteurs?dues_paid_2026=yes'))).length, 1);
    await saveForm(team, '/acteurs/nouveau', { name: 'Kaori', kind: 'startup' });
    assert.deepEqual(await unlinked(), ['Aito', 'Rava Drones SAS']);
    await runTask(world, 'memberships');
    assert.deepEqual(await unlinked(), ['Aito']);
    await team.post(`${draft.path}/annulation`, { once: crypto.randomUUID() });
    assert.deepEqual(await unlinked(), ['Aito', 'Rava Drones SAS', 'moanalab']);
  },
);

onPeople(
  'automatic reminders are off at first, then go three times to those who still owe',
  async (world) => {
    const { id: actorId, email } = await companyWithManager(world);
    const api = await apiAs(world, 'territory-lead');
    const owed = { year: 2027, duesCents: 15_000, notify: false };
    for (const member of [
      { actorId },
      { actorId, year: 2025 },
      { name: 'Ana', email: 'ana@exemple.invalid', year: 2026 },
      { name: 'Léo', email: 'leo@exemple.invalid', duesCents: 0 },
      { name: 'Zoé', email: 'zoe@exemple.invalid', paid: true },
    ])
      await api.done('POST', '/memberships', { ...owed, ...member });
    await delivered(world);
    const remindedOn = async (day: string): Promise<string[]> => {
      world.at(`${day}T10:00:00Z`);
      for (const _ of [1, 2]) await runTask(world, 'memberships.reminders');
      const sent = await delivered(world);
      assert.ok(sent.every((one) => one.text.includes(paymentUrl) && one.attachments?.length === 1));
      return sent.map((one) => one.to).sort();
    };
    assert.deepEqual(await remindedOn('2026-12-10'), []);
    await saveForm(await world.enter('mandate/territory-lead'), companySettingsPath, {
      reminderDays: '20',
      paymentUrl,
      paymentDetails: 'Par chèque',
    });
    assert.deepEqual(await remindedOn('2026-12-12'), []);
    await switchArea(world, 'members', false);
    assert.deepEqual(await remindedOn('2026-12-13'), []);
    await switchArea(world, 'members', true);
    assert.deepEqual(await remindedOn('2026-12-13'), ['ana@exemple.invalid', email].sort());
    assert.deepEqual(await remindedOn('2026-12-31'), []);
    for (const day of ['2027-01-02', '2027-03-01']) assert.deepEqual(await remindedOn(day), [email]);
    assert.deepEqual(await remindedOn('2027-06-01'), []);
    assert.equal((await storedRows(world, 'register.sent_mail', { dues_year: 2027 })).length, 3);
  },
);

onPeople(
  'exports give the main contact’s mail status, which follows them to a new address',
  async (world) => {
    const { id: actorId, email, team } = await companyWithManager(world);
    const api = await apiAs(world, 'territory-lead');
    await api.done('POST', '/memberships', { actorId, year: 2026 });
    await api.done('POST', '/mail-statuses', { email, status: 'objected' });
    const [row] = await exported(team, await team.get(membersPath), 'csv');
    assert.equal(Object.values(row).at(-5), mailStatusNames.objected.fr);
    const [company] = await exported(team, await team.get('/territoire/acteurs'), 'csv');
    assert.equal(Object.values(company).at(-1), mailStatusNames.objected.fr);
    const file = await (await team.raw('/territoire/acteurs.csv')).text();
    await confirmImport(team, await judgeList(team, file.replace(email, 'new@exemple.invalid')));
    assert.equal((await api.all('/contacts?email=new@exemple.invalid'))[0].mailStatus, 'objected');
  },
);

onPeople('the author of a reminder that failed reads its recipient', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  await saveForm(team, '/acteurs/nouveau', { name: 'Brassik', kind: 'startup' });
  const email = 'compta@brassik.invalid';
  await saveForm(team, '/acteurs/brassik/contacts/nouveau', { email });
  const api = await apiAs(world, 'territory-lead');
  await api.done('POST', '/memberships', { organisation: 'Brassik', year: 2026, duesCents: 15_000 });
  await delivered(world);
  await sendMail(team, await openMail(team, await team.get(unpaidPath), 'tout'), 'Relance');
  await storedRow(world, 'people.outbox_message', { recipient: email, subject: 'Relance', bulk: false });
  await deliverOutbox(world.ctx, { send: () => Promise.reject(new MailError('550 5.1.1', 'permanent')) });
  (await team.get(ownMailPath)).shows(email, 'Relance');
});
