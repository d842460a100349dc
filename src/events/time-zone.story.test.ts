import assert from 'node:assert/strict';
import { saveForm } from '../../test/harness/actor-steps.ts';
import { apiAs } from '../../test/harness/api-client.ts';
import { publishEvent } from '../../test/harness/community-steps.ts';
import { outbox, storedRow } from '../../test/harness/stored.ts';
import { onPeople } from '../../test/harness/world.ts';

const timeZone = 'America/Los_Angeles';

onPeople('an event abroad keeps its local hours on its page, in mail and in calendars', async (world) => {
  const [team, guest] = [await world.enter('mandate/territory-lead'), world.visitor()];
  const id = await publishEvent(team, { day: '07/01/2027', hour: '18h', endHour: '21h', timeZone });
  const edit = `/territoire/evenements/${id}/modifier`;
  await saveForm(team, edit, { title: 'Réception' });
  await team.post(edit, { day: '07/01/2027', hour: '18h', registration: 'yes' });
  assert.equal((await team.post(edit, { timeZone: 'Las Vegas' })).status, 422);
  assert.match((await guest.get('/agenda.ics')).body, /DTSTART:20270108T020000Z/);

  world.at('2027-01-07T22:00:00Z');
  (await guest.get(`/en/agenda/${id}`)).shows('7 January 2027 at 18:00 – 21:00 (Los Angeles time)');
  await guest.post(`/agenda/${id}`, { name: 'Ana', email: 'ana@exemple.invalid' });
  const [mail] = await outbox(world, { to: 'ana@exemple.invalid' });
  assert.match(mail?.body ?? '', /7 janvier 2027.*18:00.*Los Angeles/);
});

onPeople('an all-day event keeps its day when the API changes its zone', async (world) => {
  const id = await publishEvent(await world.enter('mandate/territory-lead'), { day: '07/01/2027', hour: '' });
  await (await apiAs(world, 'territory-lead')).done('PATCH', `/events/${id}`, { timeZone });
  await storedRow(world, 'events.event', { time_zone: timeZone });
  assert.match((await world.visitor().get('/agenda.ics')).body, /DATE:20270107\s+DTEND;VALUE=DATE:20270108/);
});
