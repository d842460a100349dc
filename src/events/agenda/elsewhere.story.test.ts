import assert from 'node:assert/strict';
import { apiAs, faultyFields } from '../../../test/harness/api-client.ts';
import { onPeople } from '../../../test/harness/world.ts';

onPeople(
  'an event whose registration is elsewhere links there, and keeps its joining link private',
  async (world) => {
    const api = await apiAs(world, 'territory-lead');
    const [registrationUrl, place] = ['https://billets.example/apero', 'https://visio.example/salle'];
    const { id, takesRegistrations } = await api.done('POST', '/events', {
      title: 'Apéro',
      state: 'published',
      startsAt: '2026-12-10T18:00:00Z',
      venue: 'online',
      place,
      takesRegistrations: true,
      registrationUrl,
    });
    assert.equal(takesRegistrations, false);
    const { root, body } = await world.visitor().get(`/agenda/${id}`);
    assert.equal(root.querySelector('main a.button')?.getAttribute('href'), registrationUrl);
    assert.deepEqual([root.querySelector('main form'), body.includes(place)], [null, false]);

    const opened = { takesRegistrations: true };
    assert.deepEqual(faultyFields(await api.send('PATCH', `/events/${id}`, opened)), ['registrationUrl']);
    assert.partialDeepStrictEqual(
      await api.done('PATCH', `/events/${id}`, { ...opened, registrationUrl: null }),
      opened,
    );
  },
);
