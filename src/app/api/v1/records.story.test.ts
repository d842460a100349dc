import assert from 'node:assert/strict';
import { ApiClient, apiAs, faultyFields } from '../../../../test/harness/api-client.ts';
import { eraseAddress } from '../../../../test/harness/community-steps.ts';
import { mergeProfiles } from '../../../../test/harness/merge-steps.ts';
import { addTerritory, sqlOn } from '../../../../test/harness/other-file.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';

async function withActor(world: World) {
  const api = await apiAs(world, 'territory-lead');
  const { id: actorId } = await api.done('POST', '/actors', { name: 'Acme', kind: 'startup' });
  return { api, actorId, visitor: new ApiClient(world) };
}

onPeople('a yearly figure sent twice is stored once, unless another came between', async (world) => {
  const { api, actorId } = await withActor(world);
  const headcount = (number: number) => ({ actorId, type: 'headcount', date: '2025', number });
  await api.done('POST', '/facts', headcount(120));
  const again = await api.send('POST', '/facts', headcount(120));
  assert.deepEqual([again.status, again.body.errors[0].code], [422, 'ALREADY_DONE']);
  await api.done('POST', '/facts', headcount(12));
  assert.equal((await api.done('POST', '/facts', headcount(120))).counted, true);
  assert.equal((await api.all('/facts')).length, 3);
});

onPeople('accounts are confidential unless the program says otherwise', async (world) => {
  const { api, actorId, visitor } = await withActor(world);
  const posted = (type: string, date: string, more = {}) =>
    api.done('POST', '/facts', { actorId, type, date, amountCents: 90_000_000, ...more });
  for (const type of ['turnover', 'net_turnover', 'valuation'])
    assert.equal((await posted(type, '2025')).confidential, true, type);
  assert.deepEqual(await visitor.all('/facts'), []);
  const { id } = await posted('turnover', '2024', { confidential: false });
  await api.done('PATCH', `/facts/${id}`, { amountCents: 91_000_000 });
  await posted('round', '2023');
  const shown = await visitor.all('/facts');
  assert.deepEqual(shown.map((one) => one.date).sort(), ['2023', '2024']);
  assert.deepEqual(await api.all('/facts?visibility=public'), shown);
});

onPeople('a SIREN may be typed with spaces, and a clash names that field', async (world) => {
  const { api } = await withActor(world);
  const first = await api.done('POST', '/actors', { name: 'Boréal', kind: 'sme', siren: '732 829 320' });
  assert.deepEqual(await api.all('/actors?siren=732%20829%20320'), [first]);
  const clash = await api.send('POST', '/actors', { name: 'Dune', kind: 'sme', siren: '732829320' });
  assert.deepEqual(faultyFields(clash), ['siren']);
});

onPeople('a fact is entered with its source, corrected under a new id, and withdrawn', async (world) => {
  const { api, actorId, visitor } = await withActor(world);
  const round = {
    type: 'round',
    date: '2025-03',
    kind: 'seed',
    amountCents: 150_000_050,
    parties: ['Fonds A, B et C'],
  };
  const source = { title: 'Communiqué', publisher: 'Acme', url: 'https://acme.example/levee' };
  const fact = await api.done('POST', '/facts', { ...round, actorId: 'acme', source });
  assert.deepEqual(fact, {
    ...fact,
    ...round,
    actorId,
    euroCents: 150_000_050,
    number: null,
    readOn: '2026-11-23',
  });
  assert.deepEqual(await visitor.all('/facts?actor=acme&type=round&year=2025'), [fact]);
  assert.deepEqual(await visitor.all('/facts?actor=nobody'), []);

  const corrected = await api.done('PATCH', `/facts/${fact.id}`, {
    amountCents: 200_000_000,
    currency: 'USD',
  });
  assert.deepEqual(corrected, {
    ...fact,
    id: corrected.id,
    amountCents: 200_000_000,
    currency: 'USD',
    euroCents: null,
  });
  assert.notEqual(corrected.id, fact.id);
  assert.deepEqual((await visitor.get(`/facts/${fact.id}`)).body, corrected);
  await api.done('PATCH', `/facts/${corrected.id}`, { confidential: true });
  assert.deepEqual([(await visitor.get(`/facts/${fact.id}`)).status, await visitor.all('/facts')], [404, []]);
  await api.done('DELETE', `/facts/${fact.id}`);
  assert.deepEqual(await api.all('/facts'), []);

  const total = { actorId, type: 'round', date: '2024', amountCents: 200_000_000, yearTotal: true };
  const { id } = await api.done('POST', '/facts', total);
  for (const [change, kind, yearTotal] of [
    [{ note: 'Bilan', parties: null }, null, true],
    [{ kind: 'seed' }, 'seed', false],
    [{ yearTotal: true }, null, true],
    [{ yearTotal: false }, null, false],
  ] as const) {
    const changed = await api.done('PATCH', `/facts/${id}`, change);
    assert.deepEqual([changed.kind, changed.yearTotal, changed.euroCents], [kind, yearTotal, 200_000_000]);
  }
  for (const [wrong, field] of [
    [{ kind: 'seed' }, 'kind'],
    [{ kind: 'year_total', yearTotal: false }, 'kind'],
    [{ type: 'grant' }, 'yearTotal'],
  ] as const)
    assert.deepEqual(faultyFields(await api.send('POST', '/facts', { ...total, ...wrong })), [field]);

  for (const [type, number] of [
    ['headcount', 0],
    ['held_share', 12.5],
    ['listed', 0],
  ])
    assert.equal((await api.done('POST', '/facts', { actorId, type, date: '2025', number })).number, number);
  const faulty = { actorId: 'nobody', type: 'headcount', date: '2031', number: 1.234, city: 'Lyon' };
  assert.deepEqual(faultyFields(await api.send('POST', '/facts', faulty)), [
    'actorId',
    'city',
    'date',
    'number',
  ]);
});

onPeople(
  'contacts and memberships follow their forms’ rules, and an erasure reaches kept answers',
  async (world) => {
    const { api, actorId } = await withActor(world);
    const email = 'lea@exemple.invalid';
    const given = { actorId, name: 'Léa Fictive', email: email.toUpperCase() };
    const { body: contact } = await api.send('POST', '/contacts', given, { 'idempotency-key': 'k' });
    assert.deepEqual([contact.email, contact.main, contact.phone], [email, true, null]);
    assert.deepEqual(faultyFields(await api.send('POST', '/contacts', given)), ['email']);
    assert.deepEqual(faultyFields(await api.send('POST', '/contacts', { email: 'x' })), ['actorId', 'email']);
    const edited = await api.done('PATCH', `/contacts/${contact.id}`, {
      name: null,
      phone: '04 00 00 00 00',
    });
    assert.deepEqual(await api.all(`/contacts?email=${email}`), [
      { ...contact, name: null, phone: edited.phone },
    ]);
    const other = await api.done('POST', '/contacts', { actorId, name: 'Max Fictif' });
    await api.done('DELETE', `/contacts/${other.id}`);
    assert.deepEqual(await api.all('/contacts?actor=acme'), [edited]);

    const membership = await api.done('POST', '/memberships', {
      actorId: 'acme',
      year: 2026,
      duesCents: 12_050,
    });
    assert.deepEqual(membership, {
      ...membership,
      actorId,
      organisation: 'Acme',
      duesCents: 12_050,
      paid: false,
    });
    assert.deepEqual(
      faultyFields(await api.send('POST', '/memberships', { organisation: 'ACME', year: 2026 })),
      ['year'],
    );
    assert.deepEqual(faultyFields(await api.send('POST', '/memberships', { year: 3 })), [
      'organisation',
      'year',
    ]);
    const paid = await api.done('PATCH', `/memberships/${membership.id}`, { paid: true, duesCents: null });
    assert.deepEqual(await api.all('/memberships?year=2026&paid=true'), [
      { ...membership, paid: true, duesCents: null },
    ]);
    await api.done('DELETE', `/memberships/${paid.id}`);
    assert.equal((await api.get(`/memberships/${paid.id}`)).status, 404);

    await eraseAddress(world, email);
    assert.deepEqual([await api.all('/contacts'), await sqlOn(world, 'table people.api_request')], [[], []]);
  },
);

onPeople('an event is drafted, published, cancelled and deleted; its link stays private', async (world) => {
  const [api, visitor] = [await apiAs(world, 'territory-lead'), new ApiClient(world)];
  const place = 'https://visio.example/salle';
  const given = {
    title: 'Atelier',
    startsAt: '2027-03-04T09:05:00+01:00',
    venue: 'online',
    place,
    takesRegistrations: true,
  };
  const event = await api.done('POST', '/events', given);
  const path = `/events/${event.id}`;
  assert.deepEqual(
    [event.state, event.startsAt, (await visitor.get(path)).status],
    ['draft', '2027-03-04T08:05:00.000Z', 404],
  );
  const refused = await api.send('PATCH', path, { endsAt: '2027-03-04T07:00:00Z', capacity: 0 });
  assert.deepEqual(faultyFields(refused), ['capacity', 'endsAt']);
  assert.deepEqual(faultyFields(await api.send('PATCH', path, { venue: 'own' })), ['place']);
  assert.deepEqual(faultyFields(await api.send('PATCH', path, { state: 'cancelled' })), ['state']);
  assert.equal((await api.done('PATCH', path, { state: 'published', capacity: 10 })).place, place);
  const [shown] = await visitor.all('/events?from=2027-03-04&until=2027-03-04');
  assert.deepEqual([shown.place, shown.seatsLeft, shown.registrations], [null, 10, undefined]);
  const whole = await api.done('PATCH', path, { allDay: true, startsAt: '2027-03-05T00:00:00Z' });
  assert.deepEqual(
    [whole.startsAt, whole.endsAt, whole.capacity],
    ['2027-03-04T23:00:00.000Z', '2027-03-05T23:00:00.000Z', 10],
  );
  const timed = { startsAt: '2027-03-05T17:00:00Z', endsAt: '2027-03-05T19:00:00Z' };
  assert.equal((await api.done('PATCH', path, timed)).allDay, false);
  assert.equal((await api.done('PATCH', path, { state: 'cancelled' })).state, 'cancelled');
  await api.done('DELETE', path);
  assert.deepEqual(await api.all('/events'), []);
});

onPeople('a merged slug leads to the record, and a person may write for two territories', async (world) => {
  const { api, actorId } = await withActor(world);
  await api.done('POST', '/actors', { name: 'Borée', kind: 'startup' });
  await mergeProfiles(await world.enter('mandate/territory-lead'), ['acme', 'boree'], 'Acme');
  assert.equal((await api.done('PATCH', '/actors/boree', { activeFrom: '2020' })).id, actorId);

  await addTerritory(world, 'armor');
  const cirrus = { name: 'Cirrus', kind: 'sme' };
  assert.equal((await api.send('POST', '/actors?territory=armor', cirrus)).status, 403);
  await sqlOn(
    world,
    `insert into people.mandate (id, person_id, organisation_id, role, starts_on, granted_by)
      select gen_random_uuid(), t.person_id, o.id, 'territory_editor', '2026-01-01', 'test'
      from people.api_token as t, people.organisation as o where o.slug = 'armor'`,
  );
  await api.done('POST', '/actors?territory=armor', cirrus);
  assert.equal((await api.done('PATCH', '/actors/cirrus', { activeFrom: '2021' })).territory, 'armor');
  const slugs = async (query: string) => (await api.all(`/actors${query}`)).map((one) => one.slug);
  assert.deepEqual([await slugs(''), await slugs('?territory=armor')], [['acme'], ['cirrus']]);
  assert.deepEqual(faultyFields(await api.send('POST', '/contacts', { actorId: 'cirrus', name: 'A' })), [
    'actorId',
  ]);
});
