import assert from 'node:assert/strict';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../test/harness/api-client.ts';
import { publishEvent } from '../../../test/harness/community-steps.ts';
import { mailWithAttachments } from '../../../test/harness/sent-mail.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { agendaWords } from '../agenda/messages.ts';

function property(file: string, name: string): string | undefined {
  return new RegExp(`^${name}:(.*)`, 'm').exec(file)?.[1];
}

function summary(file: string): string {
  return `${property(file, 'SEQUENCE')} ${property(file, 'DTSTART')?.slice(0, 8)} ${property(file, 'STATUS')}`;
}

onPeople('each change gives a registrant a calendar file that replaces the one before', async (world) => {
  const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  const id = await publishEvent(lead, { capacity: '1' });
  const uid = property((await visitor.get('/agenda.ics')).body, 'UID');
  const register = (name: string) =>
    visitor.post(`/agenda/${id}`, { name, email: `${name}@exemple.invalid` });
  const mailed = async (): Promise<string[]> =>
    (await mailWithAttachments(world))
      .map(({ to, attachments }) => {
        const file = Buffer.from(attachments?.[0]?.content ?? []).toString();
        assert.equal(property(file, 'UID'), uid);
        return `${to.split('@')[0]} ${summary(file)}`;
      })
      .sort();

  const ana = await register('ana');
  await register('bob');
  assert.deepEqual(await mailed(), ['ana 1 20261210 CONFIRMED', 'bob 1 20261210 TENTATIVE']);
  await saveForm(lead, `/territoire/evenements/${id}/modifier`, { day: '11/12/2026' });
  assert.deepEqual(await mailed(), ['ana 2 20261211 CONFIRMED', 'bob 2 20261211 TENTATIVE']);

  const withdrawn = await visitor.send(ana.form(agendaWords.cancel));
  assert.deepEqual(await mailed(), ['ana 3 20261211 CANCELLED', 'bob 3 20261211 CONFIRMED']);
  const own = await visitor.follow(withdrawn, agendaWords.cancelInCalendar);
  assert.equal(summary(own.body), '3 20261211 CANCELLED');
  await register('ana');
  assert.deepEqual(await mailed(), ['ana 4 20261211 TENTATIVE']);

  await (await apiAs(world, 'territory-lead')).done('PATCH', `/events/${id}`, { state: 'cancelled' });
  assert.deepEqual(await mailed(), ['ana 5 20261211 CANCELLED', 'bob 4 20261211 CANCELLED']);
  const file = await visitor.follow(await visitor.get(`/agenda/${id}`), agendaWords.cancelInCalendar);
  assert.equal(summary(file.body), '3 20261211 CANCELLED');
});
