import assert from 'node:assert/strict';
import { apiAs } from '../../../test/harness/api-client.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { eventWords } from './messages.ts';
import { countParticipants, eventsHeld, findEventAnywhere } from './queries.ts';
import { registrationsPath } from './rules.ts';

onPeople(
  'a person counts once, and not at an event where others were checked in without them',
  async (world) => {
    const [team, api] = [await world.enter('mandate/territory-lead'), await apiAs(world, 'territory-lead')];
    const event = { title: 'Apéro', state: 'published', venue: 'online', startsAt: '2026-11-02T18:00:00Z' };
    const hold = async (names: readonly string[]): Promise<string> => {
      const { id } = await api.done('POST', '/events', event);
      for (const name of names) {
        const form = await team.get(`${registrationsPath({ id })}/nouvelle`);
        await team.send(form.form(eventWords.save), { name, email: `${name}@exemple.invalid` });
      }
      return id;
    };
    const [first, second] = [await hold(['ana', 'leo']), await hold(['ana', 'zoe', 'noe'])];
    await sqlOn(
      world,
      `update events.registration set attended = event_id = $2 and name <> 'noe' where event_id in ($1, $2)`,
      [first, second],
    );
    const { territory } = (await findEventAnywhere(world.ctx, first)) ?? assert.fail(first);
    assert.equal(await countParticipants(world.ctx, await eventsHeld({ ...world.ctx, territory }, 2026)), 3);
    assert.equal(await countParticipants(world.ctx, []), null);
  },
);
