import assert from 'node:assert/strict';
import { apiAs } from '../../../test/harness/api-client.ts';
import { storedMail } from '../../../test/harness/stored.ts';
import { onPeople } from '../../../test/harness/world.ts';

const event = { state: 'published', startsAt: '2026-12-10T18:00:00Z', venue: 'own', place: 'Le Totem' };

onPeople('an event has an address made from its title, and keeps every earlier one', async (world) => {
  const [api, visitor] = [await apiAs(world, 'territory-lead'), world.visitor()];
  const add = (title: string) => api.done('POST', '/events', { ...event, title });
  const slugOf = ({ readableUrl }: { readableUrl: string }) => readableUrl.split('/').at(-1);
  const canonical = async (address: string) =>
    (await visitor.get(`/agenda/${address}`)).root
      .querySelector('link[rel=canonical]')
      ?.getAttribute('href')
      ?.split('/')
      .at(-1);
  const first = await add('L’apéro du cœur');
  const uid = async () =>
    /^UID:.*/m.exec((await visitor.get('/agenda/l-apero-du-coeur/evenement.ics')).body)?.[0];
  const rename = async (title: string) => slugOf(await api.done('PATCH', `/events/${first.id}`, { title }));
  assert.equal(await rename('Forum'), 'forum');
  for (const address of [first.id, 'l-apero-du-coeur', 'forum'])
    assert.equal(await canonical(address), 'forum');
  const preview = (address: string) => visitor.download(`/apercu.png?page=/agenda/${address}`);
  for (const address of [first.id, 'l-apero-du-coeur'])
    assert.ok((await preview(address)).equals(await preview('forum')), address);
  assert.ok((await uid())?.includes(first.id));
  const others = [
    await add('L’apéro du cœur'),
    await add('Forum !'),
    await add('Inscription'),
    await add('東京'),
  ];
  assert.deepEqual(others.map(slugOf), ['l-apero-du-coeur-2', 'forum-2', 'inscription-2', 'evenement']);
  assert.equal(await rename('L’Apéro du cœur'), 'l-apero-du-coeur');
  assert.equal(await canonical('forum'), 'l-apero-du-coeur');
  await api.done('POST', '/events', { ...event, title: 'Secret', state: 'draft' });
  assert.equal((await visitor.raw('/agenda/secret')).status, 404);
});

onPeople('an event’s English title and text are used wherever it is read in English', async (world) => {
  const [api, visitor] = [await apiAs(world, 'territory-lead'), world.visitor()];
  const texts = { title: 'Apéro', description: 'Venez', titleEn: 'Drinks', descriptionEn: 'Come along' };
  const { id } = await api.done('POST', '/events', { ...event, ...texts, takesRegistrations: true });
  for (const path of [
    '',
    '/agenda',
    '/agenda/apero',
    '/agenda.ics',
    '/integrer/agenda',
    '/recherche?q=along',
  ]) {
    const { body } = await visitor.get(`/en${path}`);
    assert.ok(body.includes('Drinks') && !/Apéro|Venez/.test(body), path);
  }
  (await visitor.get('/agenda/apero')).shows('Apéro', 'Venez').lacks('Drinks');
  await visitor.post(`/en/agenda/${id}`, { name: 'Ana', email: 'ana@exemple.invalid' });
  assert.match((await storedMail(world, { to: 'ana@exemple.invalid' })).subject, /Drinks$/);

  const team = await world.enter('mandate/territory-lead');
  await team.post(`/territoire/evenements/${id}/modifier`, { title: 'Apéro de Noël' });
  assert.partialDeepStrictEqual(await api.done('GET', `/events/${id}`), { ...texts, title: 'Apéro de Noël' });
});

onPeople('only an event that anybody may attend is marked up for search engines', async (world) => {
  const api = await apiAs(world, 'territory-lead');
  for (const membersOnly of [false, true]) {
    const { id } = await api.done('POST', '/events', { ...event, title: 'Apéro', membersOnly });
    assert.equal((await world.visitor().get(`/agenda/${id}`)).body.includes('"@type":"Event"'), !membersOnly);
  }
});
