import assert from 'node:assert/strict';
import { mailingWords } from '#people/outbox/mailing.messages.ts';
import { apiAs } from '../../../test/harness/api-client.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { eventsPath } from '../core/rules.ts';
import { editWords } from './messages.ts';

onPeople('the main action invites, checks in, then thanks those who came', async (world) => {
  const api = await apiAs(world, 'territory-lead');
  const { id } = await api.done('POST', '/events', {
    title: 'Atelier',
    startsAt: '2026-11-24T17:00:00Z',
    venue: 'online',
    state: 'published',
  });
  for (const name of ['ana', 'bob'])
    await api.done('POST', '/registrations', {
      eventId: id,
      name,
      email: `${name}@exemple.invalid`,
      attended: name === 'ana',
    });
  const base = `${eventsPath}/${id}`;
  const buttonsAt = async (moment: string) => {
    world.at(moment);
    const { root } = await (await world.enter('mandate/territory-lead')).get(`${base}/inscrits`);
    return root.querySelectorAll('.page-actions > a').map((one) => one.attributes['href']?.replace(base, ''));
  };
  assert.deepEqual(await buttonsAt('2026-11-23T23:59+01:00'), ['/modifier', '/invites']);
  assert.deepEqual(await buttonsAt('2026-11-24T00:00+01:00'), ['/modifier', '/presences']);
  assert.equal((await buttonsAt('2026-11-25T00:00+01:00')).length, 2);

  const team = await world.enter('mandate/territory-lead');
  const message = await team.follow(await team.get(`${base}/inscrits`), editWords.thank);
  await team.send(message.form(mailingWords.send), { subject: 'Merci' });
  const sent = await storedRows(world, 'people.outbox_message', { subject: 'Merci' });
  assert.deepEqual(
    sent.map((one) => one['recipient']),
    ['ana@exemple.invalid'],
  );
});
