import assert from 'node:assert/strict';
import { verifyJournal } from '#journal/public.ts';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { mainOrganisation } from '#people/public.ts';
import { createColumn, createTerm } from '#register/actors/fields/create.actions.ts';
import { ApiClient, apiAs, faultyFields } from '../../../../test/harness/api-client.ts';
import { countWork } from '../../../../test/harness/count-work.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { onPeople, story } from '../../../../test/harness/world.ts';

const acme = { name: 'Acme Capteurs', kind: 'startup' };

onPeople('an actor is added, read, edited and archived under its owner’s mandate', async (world) => {
  const api = await apiAs(world, 'territory-lead');
  const added = await api.send('POST', '/actors', acme);
  assert.equal(added.status, 201);
  assert.equal(added.headers.get('location'), 'http://localhost:3000/api/v1/actors/acme-capteurs');
  const read = await api.get(`/actors/${added.body.id}`);
  assert.deepEqual(read.body, added.body);
  assert.deepEqual(
    [read.body.slug, read.body.siren, read.body.source.published],
    ['acme-capteurs', null, '2026-11-23'],
  );
  const etag = read.headers.get('etag') ?? '';
  assert.match(etag, /^"\w+"$/);
  assert.equal(added.headers.get('etag'), etag);
  const path = '/actors/acme-capteurs';
  assert.equal((await api.get(path, { 'if-none-match': `"x", W/${etag}` })).status, 304);

  const changes = {
    otherNames: ['Acme Sensors'],
    siren: '507620557',
    communeCode: '38185',
    position: '45.1885, 5.7245',
    sectors: ['health'],
    activeFrom: '2020-03',
    website: 'https://acme.example',
    summary: { fr: 'Des capteurs.', en: 'Sensors.' },
    inclusionReasons: ['member_of: Minalogic'],
  };
  assert.equal((await api.send('PATCH', path, changes, { 'if-match': `W/${etag}` })).status, 412);
  const type = 'application/merge-patch+json';
  const edited = await api.send('PATCH', path, changes, { 'if-match': etag, 'content-type': type });
  assert.deepEqual(edited.body, { ...edited.body, ...acme, ...changes, commune: 'Grenoble' });
  assert.equal((await api.send('PATCH', path, { name: 'Autre' }, { 'if-match': etag })).status, 412);
  assert.equal((await api.send('DELETE', path, undefined, { 'if-match': etag })).status, 412);

  const whole = { ...edited.body, website: null, summary: { en: null } };
  const cleared = await api.send('PATCH', path, whole, { 'if-match': '*' });
  assert.deepEqual(cleared.body, { ...whole, summary: { fr: 'Des capteurs.', en: null } });
  assert.deepEqual(await api.done('PATCH', path, { name: ` ${acme.name} ` }), cleared.body);
  assert.match((await world.visitor().get('/acteurs/acme-capteurs')).text, /Des capteurs/);

  assert.equal((await api.send('DELETE', path)).status, 204);
  assert.equal((await new ApiClient(world).get(path)).status, 404);
  assert.deepEqual(
    [(await api.all('/actors')).length, (await api.all('/actors?archived=true')).length],
    [0, 1],
  );
  assert.deepEqual(faultyFields(await api.send('PATCH', path, { name: 'Acme 2' })), ['archived']);
  assert.equal((await api.done('PATCH', path, { archived: false, name: 'Acme 2' })).slug, 'acme-capteurs');
  const mandate = exampleId('mandate/territory-lead');
  assert.deepEqual(
    await sqlOn(
      world,
      "select event, mandate_id as mandate from journal.entry where subject like 'register/%' order by seq",
    ),
    ['added', 'edited', 'edited', 'archived', 'restored', 'edited'].map((one) => ({
      event: `actor.${one}`,
      mandate,
    })),
  );
  assert.equal((await verifyJournal(world.ctx)).intact, true);
});

onPeople('every error is a problem that names its cause', async (world) => {
  const [api, reader, visitor] = [
    await apiAs(world, 'territory-lead'),
    await apiAs(world, 'territory-lead', 'read'),
    new ApiClient(world),
  ];
  const faulty = {
    name: 12,
    siren: '123',
    website: 'pas un site',
    colour: 'red',
    slug: 'x',
    summary: { fr: 'a\0' },
    columns: { col_9: 1 },
  };
  const refused = await api.send('POST', '/actors', faulty, {
    'accept-language': 'de, en-GB;q=0.8, fr;q=0.5',
  });
  assert.equal(refused.status, 422);
  assert.deepEqual(faultyFields(refused), [
    'colour',
    'columns.col_9',
    'kind',
    'name',
    'siren',
    'slug',
    'summary',
    'website',
  ]);
  assert.match(JSON.stringify(refused.body), /This field is required/);
  assert.match(JSON.stringify((await api.send('POST', '/actors', {})).body), /Ce champ est obligatoire/);
  assert.deepEqual(faultyFields(await api.send('POST', '/actors', { ...acme, colour: 'red' })), ['colour']);
  assert.equal((await api.done('GET', '/actors')).total, 0);
  await api.done('POST', '/actors', acme);
  assert.deepEqual(faultyFields(await api.send('POST', '/actors', acme)), ['name']);
  assert.equal((await api.done('POST', '/actors', { ...acme, distinct: true })).slug, 'acme-capteurs-2');
  assert.deepEqual(faultyFields(await api.get('/actors?limit=0&colour=red&q=a%00&kind=x')), [
    'colour',
    'kind',
    'limit',
    'q',
  ]);

  const cases = [
    [400, () => api.get('/actors?cursor=abc')],
    [400, () => api.get('/actors?limit=1.5')],
    [400, () => api.get('/actors?sector=nothing')],
    [400, () => api.get('/actors?territory=nowhere')],
    [400, () => api.send('POST', '/actors', '{"name":')],
    [400, () => api.send('POST', '/actors', `${'['.repeat(100_000)}${']'.repeat(100_000)}`)],
    [401, () => visitor.send('POST', '/actors', acme)],
    [401, () => new ApiClient(world, 'totem_unknown').get('/actors')],
    [401, () => visitor.get('/actors', { authorization: 'Basic YTpi' })],
    [403, () => reader.send('POST', '/actors', acme)],
    [404, () => api.get('/nothing')],
    [404, () => api.get('/actors/a%00b')],
    [404, () => api.send('PATCH', '/actors/nobody', {})],
    [405, () => api.send('PUT', '/actors/acme-capteurs', acme)],
    [405, () => api.send('POST', '/votes', {})],
    [405, () => api.send('PATCH', '/payments/1', {})],
    [405, () => visitor.send('POST', '/decisions', {})],
    [413, () => api.send('POST', '/actors', { name: 'a'.repeat(1_000_000) })],
    [
      415,
      () => api.send('POST', '/actors', 'name=a', { 'content-type': 'application/x-www-form-urlencoded' }),
    ],
    [422, () => api.send('POST', '/actors', [acme])],
    [422, () => api.send('PATCH', '/actors/acme-capteurs', { name: null })],
    [422, () => api.send('PATCH', '/actors/acme-capteurs', '{"__proto__":{},"name":"\\ud800"}')],
  ] as const;
  for (const [status, send] of cases) {
    const answer = await send();
    assert.equal(answer.status, status, String(send));
    if (status === 401) assert.match(answer.headers.get('www-authenticate') ?? '', /^Bearer /);
    if (status === 405) assert.ok(answer.headers.has('allow'));
  }

  const signedIn = await world.enter('mandate/territory-lead');
  const init = {
    method: 'POST',
    body: JSON.stringify(acme),
    headers: { 'content-type': 'application/json' },
  };
  assert.equal((await signedIn.raw('/api/v1/actors', init)).status, 401, 'the cookie is not read');
  const { headers } = await visitor.send('OPTIONS', '/actors/acme-capteurs');
  assert.match(headers.get('access-control-allow-headers') ?? '', /authorization.*if-match.*idempotency-key/);
  assert.match(headers.get('access-control-expose-headers') ?? '', /ETag, Location.*Link, Retry-After/);
});

onPeople('a retry with the same Idempotency-Key gets the first answer, for 24 hours', async (world) => {
  const [api, colleague] = [await apiAs(world, 'territory-lead'), await apiAs(world, 'territory-editor')];
  const post = (client: ApiClient, data: object, key = 'k-1') =>
    client.send('POST', '/actors', data, { 'idempotency-key': key });
  assert.equal((await post(api, { name: 'Acme' })).status, 422, 'a refusal does not use up the key');
  const first = await post(api, acme, '"k-1"');
  await api.done('PATCH', '/actors/acme-capteurs', { name: 'Acme Mesures' });
  const again = await post(new ApiClient(world, api.token), { kind: acme.kind, name: acme.name });
  assert.deepEqual([again.status, again.body, [...again.headers]], [201, first.body, [...first.headers]]);
  const other = { name: 'Borée', kind: 'sme' };
  assert.equal((await post(api, other)).body.code, 'KEY_REUSED');
  assert.equal((await post(colleague, other)).status, 201);
  assert.equal((await post(api, other, '""')).status, 400);
  world.at('2026-11-24T09:00:01Z');
  assert.equal((await post(api, { name: 'Cirrus', kind: 'sme' })).body.name, 'Cirrus');
  assert.equal((await api.done('GET', '/actors')).total, 3);
});

onPeople('a batch is saved whole or not at all, and names each fault with its index', async (world) => {
  const api = await apiAs(world, 'territory-lead');
  const { id } = await api.done('POST', '/actors', acme);
  const good = [
    { action: 'create', data: { name: 'Borée', kind: 'sme' } },
    { action: 'update', id: 'boree', data: { website: 'https://boree.example' } },
    { action: 'delete', id },
  ];
  const bad = [
    good[0],
    { action: 'update', id, ifMatch: '"old"', data: {} },
    { action: 'delete', id: 'nobody' },
    { action: 'merge' },
  ];
  const refused = await api.send('POST', '/actors/batch', { items: [...good, ...bad] });
  assert.deepEqual(faultyFields(refused), ['3 name', '4 CHANGED_MEANWHILE', '5 NOT_FOUND', '6 action']);
  assert.deepEqual(
    (await api.all('/actors')).map((one) => one.slug),
    ['acme-capteurs'],
  );
  const { items } = await api.done('POST', '/actors/batch', { items: good });
  assert.deepEqual(
    items.map((one: { status: number }) => one.status),
    [201, 200, 204],
  );
  assert.deepEqual(await api.all('/actors'), [items[1].record]);
  assert.deepEqual(
    faultyFields(await api.send('POST', '/actors/batch', { items: Array(101).fill(good[0]) })),
    ['items'],
  );
});

onPeople('paging neither skips nor repeats during inserts, renames and archiving', async (world) => {
  const api = await apiAs(world, 'territory-lead');
  const create = (name: string) => ({
    action: 'create',
    data: { name: `${name} Capteurs`, kind: 'startup' },
  });
  const names = ['Mélèze', 'Noyer', 'Orme', 'Platane', 'Robinier', 'Saule', 'Tilleul'];
  await api.done('POST', '/actors/batch', { items: names.map(create) });
  const first = await api.get('/actors?limit=2');
  assert.deepEqual([first.body.total, first.headers.get('link')], [7, `<${first.body.next}>; rel="next"`]);
  for (const [round, query] of ['', '&q=capteurs&kind=startup'].entries()) {
    const before = (await api.all('/actors')).map((one) => one.id);
    const rename = (id: string, name: string) => ({
      action: 'update',
      id,
      data: { name: `${name} Capteurs` },
    });
    const steps = [
      [create(`Aulne${round}`), rename(before[1], `Zelkova${round}`)],
      [rename(before[6], `Abricotier${round}`), { action: 'delete', id: before[0] }],
    ];
    const seen = await api.all(`/actors?limit=2${query}`, async () => {
      const items = steps.shift();
      if (items) await api.done('POST', '/actors/batch', { items });
    });
    assert.deepEqual(
      seen.slice(0, -1).map((one) => one.id),
      before,
    );
    assert.equal(seen.at(-1).name, `Aulne${round} Capteurs`);
  }
});

story(
  'own columns, kinds and sectors are written and read; private columns are the team’s',
  async (world) => {
    const territory = (await mainOrganisation(world.ctx, 'territory')) ?? undefined;
    const author = {
      at: world.ctx.now(),
      acting: { id: exampleId('mandate/territory-lead'), organisationName: 'Équipe' },
    };
    const said = (fr: string) => ({ fr, en: fr });
    const made = await record(world.ctx, [], async (tx) => {
      const column = (name: string, type: 'number' | 'boolean' | 'choices', isPublic: boolean) =>
        createColumn(
          tx,
          { territory },
          { label: said(name), type, choices: ['Or', 'Argent'], public: isPublic },
          author,
        );
      const term = (field: 'kind' | 'domains', parent: string) =>
        createTerm(tx, { territory }, { field, parent, label: said('Essai') }, author);
      const all = [
        await column('Note', 'number', false),
        await column('Suivi', 'boolean', true),
        await column('Prix', 'choices', true),
        await term('kind', 'startup'),
        await term('domains', 'health'),
      ];
      return ok(all.map((one) => (one.ok ? one.value : '')));
    });
    const [note = '', followed = '', prize = '', ownKind, sector = ''] = made.ok ? made.value : [];
    const [api, visitor] = [await apiAs(world, 'territory-lead'), new ApiClient(world)];
    const columns = { [note]: 1.234, [followed]: false, [prize]: ['Or', 'Argent'] };
    const saved = await api.done('POST', '/actors', { ...acme, columns, ownKind, sectors: [sector] });
    assert.deepEqual(saved, {
      ...saved,
      ownKind,
      sectors: ['health', sector],
      columns: { ...saved.columns, ...columns },
    });
    const edited = await api.done('PATCH', '/actors/acme-capteurs', { columns: { [prize]: null } });
    assert.deepEqual(edited, { ...saved, columns: { ...saved.columns, [prize]: null } });
    assert.deepEqual(
      faultyFields(
        await api.send('PATCH', '/actors/acme-capteurs', { columns: { [note]: 'a', [prize]: ['Plomb'] } }),
      ),
      [`columns.${note}`, `columns.${prize}`].sort(),
    );
    const [shown] = await visitor.all(`/actors?sector=${sector}`);
    assert.deepEqual([followed in shown.columns, note in shown.columns], [true, false]);
    assert.deepEqual(await api.all('/actors?visibility=public'), await new ApiClient(world).all('/actors'));
    const keys = async (client: ApiClient) => (await client.all('/columns')).map((one) => one.key);
    assert.deepEqual([(await keys(api)).includes(note), (await keys(visitor)).includes(note)], [true, false]);

    const file = (await (await world.visitor().raw('/acteurs.json')).json()) as {
      actors: Record<string, unknown>[];
    };
    const brief = (all: Record<string, unknown>[]) =>
      all.map((one) => [one['slug'], one['name'], one['siren'], one['website']].join()).sort();
    assert.deepEqual(brief(await visitor.all('/actors')), brief(file.actors));
    assert.deepEqual(
      (await visitor.all('/actors?siren=507620557&q=kalray')).map((one) => one.slug),
      ['kalray'],
    );
    assert.equal((await visitor.done('GET', '/actors?commune=34301')).total, 0);
  },
);

onPeople('an edit of one field sends seven statements, besides its begin and commit', async (world) => {
  const api = await apiAs(world, 'territory-lead');
  await api.send('POST', '/actors', acme);
  const connection = await world.source.acquire();
  world.source.release(connection);
  const { statements, result } = await countWork(connection, () =>
    api.done('PATCH', '/actors/acme-capteurs', { activeFrom: '2020' }),
  );
  assert.deepEqual([result.activeFrom, statements], ['2020', 7]);
  const history = await connection.query('select from register.actor_change where actor_id = $1', [
    result.id,
  ]);
  assert.equal(history.rows.length, 2);
});
