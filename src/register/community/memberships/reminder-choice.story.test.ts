import assert from 'node:assert/strict';
import { mailPath } from '#kit/lists/list.ts';
import { mailingRefusals, mailingWords } from '#people/outbox/mailing.messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { storedRows } from '../../../../test/harness/stored.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { companySettingsPath } from '../companies/settings.rules.ts';
import { membersPath } from './rules.ts';

const paymentUrl = 'https://paiement.example/adhesion';

onPeople('a mailing is a dues reminder only when its sender says so', async (world) => {
  const [team, api] = [await world.enter('mandate/territory-lead'), await apiAs(world, 'territory-lead')];
  await saveForm(team, companySettingsPath, { paymentUrl });
  const join = async (name: string, terms: object): Promise<void> => {
    await saveForm(team, '/acteurs/nouveau', { name, kind: 'startup' });
    await saveForm(team, `/acteurs/${name}/contacts/nouveau`, { email: `${name}@exemple.invalid` });
    await api.done('POST', '/memberships', { organisation: name, year: 2026, notify: false, ...terms });
  };
  await join('aito', { duesCents: 15_000 });
  await join('brume', {});
  await api.done('POST', '/mail-statuses', { email: 'brume@exemple.invalid', status: 'objected' });
  const formAt = async (list: string, filter = '') =>
    (await team.get(`${mailPath(list)}?selection=tout${filter}`)).form(mailingWords.send);
  const sent = async (subject: string): Promise<string[]> =>
    (await storedRows(world, 'people.outbox_message', { subject }))
      .map(({ recipient, bulk, body }) => {
        const link = String(body).includes(paymentUrl) ? ' with link' : '';
        return `${String(recipient).split('@')[0]} ${bulk ? 'bulk' : 'reminder'}${link}`;
      })
      .sort();
  const reminded = ['aito reminder with link', 'brume reminder with link'];
  const text = 'Bonjour';

  const greetings = await formAt(membersPath);
  await team.send(greetings, { subject: 'Vœux', text });
  await team.send(await formAt('/territoire/acteurs', '&membership=yes'), { subject: 'Table', text });
  for (const subject of ['Vœux', 'Table']) assert.deepEqual(await sent(subject), ['aito bulk']);
  assert.deepEqual(await storedRows(world, 'register.sent_mail', { is_reminder: true }), []);

  const { list = '', seen = '', once = '' } = greetings.fields;
  await team.post(greetings.action, {
    list,
    seen,
    once,
    when: 'now',
    subject: 'Muet',
    text,
    paymentLink: 'yes',
  });
  assert.deepEqual(await sent('Muet'), ['aito bulk']);
  await team.send(await formAt('/territoire/acteurs', '&membership=unpaid'), { subject: 'Impayés', text });
  assert.deepEqual(await sent('Impayés'), reminded);

  await join('dune', { duesCents: 15_000, paid: true });
  const ticked = await team.send(await formAt(membersPath), { subject: 'Coché', text, reminder: 'yes' });
  assert.deepEqual(ticked.refusals(mailingRefusals), { _form: 'RECIPIENTS_CHANGED' });
  await team.send(ticked.form(mailingWords.send));
  assert.deepEqual(await sent('Coché'), reminded);
  assert.equal((await storedRows(world, 'register.sent_mail', { is_reminder: true })).length, 4);
});
