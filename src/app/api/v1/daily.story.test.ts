import assert from 'node:assert/strict';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { ApiClient, apiAs, faultyFields } from '../../../../test/harness/api-client.ts';
import { runRecipeTwice } from '../../../../test/harness/api-recipes.ts';
import { addDailyRecords } from '../../../../test/harness/daily-records.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { applyFor, emailOf } from '../../../../test/harness/place-steps.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { onPeople, story } from '../../../../test/harness/world.ts';

const ids = (items: readonly { id: string }[]): string[] => items.map((one) => one.id);

onPeople(
  'a list gives what changed since a time, as its reader sees it, however it was written',
  async (world) => {
    const [api, visitor] = [await apiAs(world, 'territory-lead'), new ApiClient(world)];
    const lead = await world.enter('mandate/territory-lead');
    const hour = (at: number): string => `2026-11-23T${at}:00:00Z`;
    const since = async (time: string, client = api, more = ''): Promise<string[]> =>
      (await client.all(`/actors?limit=1&changedSince=${time}${more}`)).map((one) => one.slug);
    for (const [at, name] of ['Acme', 'Boree', 'Cirrus'].entries()) {
      world.at(hour(10 + at));
      await api.done('POST', '/actors', { name, kind: 'startup' });
    }
    assert.deepEqual(await since('2026-11-23T10:30:00Z'), ['boree', 'cirrus']);
    for (const [at, slug] of ['acme', 'boree'].entries()) {
      world.at(hour(13 + at));
      await saveForm(lead, `/acteurs/${slug}/modifier`, { website: `https://${slug}.example` });
      await runTask(world, 'api.changes');
    }
    assert.deepEqual(await since(hour(13)), ['boree']);

    // The clock stands still from here on: `asOf` must still separate the changes.
    const marks = async (client: ApiClient, time = hour(10)) =>
      client.done('GET', `/actors?changedSince=${time}`);
    const [own, open] = [(await marks(api)).asOf, (await marks(visitor)).asOf];
    await api.done('POST', '/needs', { actorId: 'acme', kind: 'investors' });
    const { id } = await api.done('PATCH', '/actors/cirrus', { archived: true });
    assert.deepEqual([await since(own), await since(open, visitor)], [['acme'], []]);
    assert.deepEqual([(await marks(api, own)).removed, (await marks(visitor, open)).removed], [[id], [id]]);
    assert.deepEqual(await since(hour(13), api, '&archived=true'), ['cirrus']);
    const { asOf } = await marks(api);
    await saveForm(lead, '/territoire/colonnes/nouvelle', { nameFr: 'Suivi', type: 'text' });
    assert.deepEqual([await since(asOf), await since(open, visitor)], [['acme', 'boree'], []]);
    const withColumn = (await marks(api)).asOf;
    await api.done('PATCH', '/actors/boree', { columns: { col_1: 'x' } });
    assert.deepEqual([await since(withColumn), await since(open, visitor)], [['boree'], []]);
    assert.deepEqual(faultyFields(await api.get('/actors?changedSince=hier')), ['changedSince']);
  },
);

onPeople('notes, needs and posts are written under the rules of their forms', async (world) => {
  const [api, visitor] = [await apiAs(world, 'territory-lead'), new ApiClient(world)];
  const faults = async (path: string, data: object, method = 'POST') =>
    faultyFields(await api.send(method, path, data));
  const { id: actorId } = await api.done('POST', '/actors', { name: 'Acme', kind: 'startup' });
  assert.deepEqual(
    await faults('/notes', { actorId, body: ' ', contactId: actorId, ownerId: 'x@exemple.invalid' }),
    ['body', 'contactId', 'dueOn', 'ownerId'],
  );
  await api.done('POST', '/contacts', { actorId, email: 'ana+b@acme.example' });
  await runRecipeTwice(world, 'A note is added', {
    EMAIL: 'Ana+b@acme.example',
    DAY: '2026-11-20',
    TEXT: ' Appel "urgent"\r\nà suivre\n',
    DUE: '2026-12-01',
  });
  const [note, ...others] = await api.all('/notes?followUp=open&actor=acme');
  assert.deepEqual([note.body, note.notedOn, others], ['Appel "urgent"\nà suivre', '2026-11-20', []]);
  await api.done('PATCH', `/notes/${note.id}`, { ...note, doneOn: '2026-11-24' });
  await api.done('POST', '/notes', { actorId, body: 'Autre' });
  assert.deepEqual(ids(await api.all('/notes?followUp=done')), [note.id]);
  assert.equal((await api.all('/notes?limit=1')).length, 2);

  const need = { actorId, kind: 'partners' };
  assert.deepEqual(await faults('/needs', { ...need, endsOn: '2020-01-01', note: 'a@b.example' }), [
    'countries',
    'endsOn',
    'note',
  ]);
  const { id } = await api.done('POST', '/needs', { ...need, countries: ['JP', 'DE'] });
  assert.deepEqual([await faults('/needs', need), await visitor.all('/needs')], [['kind'], []]);
  await api.done('PATCH', `/needs/${id}`, { visibility: 'public' });
  assert.deepEqual((await visitor.done('GET', '/actors/acme')).needs[0].countries, ['DE', 'JP']);
  await api.done('DELETE', `/needs/${id}`);
  assert.deepEqual(await api.all('/needs'), []);

  const texts = { title: { fr: 'Rentrée' }, body: { fr: 'Un **texte**' } };
  const path = `/posts/${(await api.done('POST', '/posts', texts)).id}`;
  assert.deepEqual([await faults('/posts', texts), await visitor.all('/posts')], [['title.fr'], []]);
  const post = await api.done('PATCH', path, {
    state: 'published',
    title: { en: 'Autumn' },
    happenedOn: '2026-09',
  });
  assert.partialDeepStrictEqual(post, {
    title: { fr: 'Rentrée', en: 'Autumn' },
    happenedOn: '2026-09',
    version: 2,
  });
  (await world.visitor().get(new URL(post.url).pathname)).shows('Rentrée');
  assert.equal((await api.done('PATCH', path, texts)).version, 2);
  assert.deepEqual(await faults(path, { state: 'draft' }, 'PATCH'), ['state']);
  await api.done('DELETE', path);
  assert.equal((await visitor.get(path)).status, 404);
});

story(
  'applications for a place are listed when asked for, and an older token gains nothing private',
  async (world) => {
    const added = await addDailyRecords(world);
    const api = await apiAs(world, 'territory-lead');
    const kinds = async (path: string) => new Set((await api.all(path)).map((one) => one.kind));
    for (const path of ['/calls', '/applications'])
      assert.deepEqual(await kinds(path), new Set(['label', 'funding']));
    const [first = '', second] = await runRecipeTwice(world, 'Applications of every kind are listed');
    assert.deepEqual(new Set(first.match(/^"\w+"/gm)), new Set(['"label"', '"funding"', '"place"']));
    assert.equal(second, '');
    await applyFor(world, '/places/cap-sur-lisbonne', 2);
    const own = await (await apiAs(world, emailOf(1))).all('/applications?kind=place');
    assert.deepEqual([ids(own), own[0].answers[0].value], [[added.application], 'Objectif 1']);
    assert.partialDeepStrictEqual((await api.done('GET', `/survey-answers/${added.answer}`)).answers, [
      { key: 'turnover', value: 120_000, confidential: true },
    ]);

    await sqlOn(world, 'update people.api_token set limited = default');
    for (const path of ['/notes', '/introductions', `/survey-answers/${added.answer}`])
      assert.equal((await api.get(path)).body.code, 'LIMITED_TOKEN');
    for (const path of [`/posts/${added.post}`, `/applications/${added.application}`])
      assert.equal((await api.get(path)).status, 404);
    assert.deepEqual(await api.all('/applications?kind=place'), []);
    assert.equal((await api.send('DELETE', `/needs/${added.need}`)).body.code, 'LIMITED_TOKEN');
    await api.done('POST', '/contacts', { actorId: added.actorId, name: 'Ana' });
  },
);
