// Every operation of the OpenAPI document is called, and its answers are validated against that document.

import assert from 'node:assert/strict';
import { createServedApp } from '#app/app.ts';
import { openDatabase } from '#kit/db/database.ts';
import { DatabaseUnavailable } from '#kit/db/database-error.ts';
import { loadPeopleExample } from '#people/example/example.ts';
import { issueCredentials } from '#proof/credentials/actions.ts';
import { batchSize } from '#register/observatory/reconciliation/protocol.rules.ts';
import { ApiCheck } from '../harness/api-check.ts';
import { apiAs } from '../harness/api-client.ts';
import type { Operation } from '../harness/api-description.ts';
import { convene, draftSitting } from '../harness/convocation-steps.ts';
import { addDailyRecords } from '../harness/daily-records.ts';
import { fills } from '../harness/funding-steps.ts';
import { memoryKeyFile } from '../harness/key-file.ts';
import { mergeProfiles } from '../harness/merge-steps.ts';
import { accepted } from '../harness/own-council.ts';
import { playedSitting } from '../harness/played-sitting.ts';
import { addSparseRecords, sparseBodies, sparseSiren } from '../harness/sparse-records.ts';
import { onEmpty, story, type World } from '../harness/world.ts';

const isV1 = ({ path }: Operation): boolean => path.startsWith('/api/v1/');
const services = ['/api/reconciliation/acteurs', '/api/reconciliation/siren'];

/** With the document's examples; a parameter that has none names no record. */
function exampleAddress({ path, parameters = [] }: Operation): string {
  return path.replace(/\{(\w+)\}/g, (_, name) =>
    String(parameters.find((one) => one.name === name)?.example ?? 999),
  );
}

function queryExamples({ parameters = [] }: Operation): [name: string, value: string][] {
  return parameters
    .filter((one) => one.in === 'query' && one.example !== undefined)
    .map((one) => [one.name, String(one.example)]);
}

/** Each list, and its first record. Answers the paths of those that are empty. */
async function readResources(check: ApiCheck, token: string | null): Promise<string[]> {
  const empty: string[] = [];
  for (const { path } of check.description.operations.filter(
    (one) => isV1(one) && one.operationId.startsWith('list'),
  )) {
    const [first] = (await check.get(`${path}?limit=1000`, { token })).body.items ?? [];
    await check.get(`${path}?limit=1`, { token });
    await check.get(`${path}?limit=1&changedSince=2020-01-01T00:00:00Z`, { token });
    const { headers } = await check.get(`${path}/${first?.id ?? 999}`, { token });
    if (!first) empty.push(path);
    else
      await check.get(`${path}/${first.id}`, {
        token,
        headers: { 'if-none-match': headers.get('etag') ?? '' },
      });
  }
  return empty;
}

/** Each address outside /api/v1 in both languages and with each example, then the files that they list. */
async function readFiles(check: ApiCheck): Promise<void> {
  for (const operation of check.description.operations.filter((one) => !isV1(one) && one.method === 'GET')) {
    const address = exampleAddress(operation);
    await check.get(address);
    await check.get(`/en${address}`);
    for (const example of queryExamples(operation))
      await check.get(`${address}?${new URLSearchParams([example])}`);
  }
  for (const { slug } of (await check.get('/acteurs.json')).body.actors)
    await check.get(`/acteurs/${slug}.json`);
  for (const list of ['/conseil/formats.json', '/financements/exports.json'])
    for (const { address } of (await check.get(list)).body.files)
      if (address.endsWith('.json')) await check.get(address);
}

/** Matches these names and numbers, then fetches every column of the candidates. */
async function reconcile(check: ApiCheck, texts: readonly string[]): Promise<void> {
  for (const service of services) {
    const post = (name: string, value: object) =>
      check.send('POST', service, { body: new URLSearchParams({ [name]: JSON.stringify(value) }) });
    const { body } = await post('queries', Object.fromEntries(texts.map((query) => [query, { query }])));
    const ids = texts.flatMap((text) => body[text].result.map(({ id }: { id: string }) => id));
    const { properties } = (await check.get(`${service}/properties`)).body;
    assert.equal((await post('extend', { ids, properties })).status, 200);
    for (const text of texts) await check.get(`${service}/suggest/entity?prefix=${text}`);
    await check.get(`${service}/preview?id=${ids[0]}`);
  }
}

/** Each write succeeds, and is refused for each declared cause. */
async function writeResources(check: ApiCheck, token: string | null, reader: string | null): Promise<void> {
  const used = { 'idempotency-key': 'used' };
  await check.send('POST', '/api/v1/actors', { token, headers: used, body: sparseBodies['actors']?.(0) });
  const event = await check.send('POST', '/api/v1/events', { token, body: sparseBodies['events']?.(0) });
  for (const { path } of check.description.operations.filter((one) => one.operationId.startsWith('create'))) {
    const sparseBody =
      sparseBodies[path.replace('/api/v1/', '')] ?? assert.fail(`add ${path} to sparseBodies`);
    const bodyOf = (rank: number): object => sparseBody(rank, event.body.id);
    const create = async (rank: number): Promise<string> =>
      (await check.send('POST', path, { token, body: bodyOf(rank) })).body.id;
    const [id, other] = [await create(1), await create(2)];
    const items = [
      { action: 'create', data: bodyOf(3) },
      { action: 'update', id, data: {} },
      { action: 'delete', id: other },
    ];
    for (const [method, address, body] of [
      ['POST', path, bodyOf(4)],
      ['POST', `${path}/batch`, { items }],
      ['PATCH', `${path}/${id}`, {}],
      ['DELETE', `${path}/${id}`, undefined],
    ] as const) {
      await check.send(method, address, { token: reader, body });
      await check.send(method, address, { token, body, headers: used });
      if (method !== 'POST')
        await check.send(method, address, { token, body, headers: { 'if-match': '"old"' } });
      if (method !== 'DELETE') {
        await check.send(method, address, { token, body: { items: [{}] } });
        await check.send(method, address, { token, body, headers: { 'content-type': 'text/plain' } });
        await check.send(method, address, { token, body: ' '.repeat(1_000_001) });
      }
      await check.send(method, address, { token, body });
    }
  }
}

/** Unknown records, parameters and tokens. */
async function sendBadRequests(check: ApiCheck, token: string | null): Promise<void> {
  for (const operation of check.description.operations) {
    const { method, path } = operation;
    const unknown = path.replace(/\{\w+\}/g, '999');
    if (unknown !== path)
      await check.send(method, unknown, { token, ...(method === 'PATCH' && { body: {} }) });
    if (!isV1(operation)) continue;
    await check.send(method, unknown);
    await check.send(method, unknown, { token: 'unknown' });
    await check.send(method, `${unknown}?unknown=1`, { token });
  }
  const tooMany = Object.fromEntries(
    Array.from({ length: batchSize + 1 }, (_, rank) => [rank, { query: 'a' }]),
  );
  for (const service of services)
    for (const queries of ['{', JSON.stringify(tooMany)]) {
      await check.get(`${service}?${new URLSearchParams({ queries })}`);
      await check.send('POST', service, { body: new URLSearchParams({ queries }) });
    }
  for (const address of [
    '/labels.json?au=hier',
    '/reseau.json?au=hier',
    '/reseau.csv?au=hier',
    '/.well-known/totem.json?page=999',
    '/financements/tableau.json?au=hier',
    '/programme.json?annee=hier',
    '/programme.csv?annee=hier',
    '/financements/exports/360giving.json?annee=hier',
    '/financements/exports/360giving.json?annee=1999',
    '/oembed?format=xml',
  ])
    await check.get(address);
}

/** Every operation over the rate limit, with a database that is down or fails, and without the signing key. */
async function meetFailures(check: ApiCheck, world: World, token: string | null): Promise<void> {
  const failingWith = (error: Error) => {
    const source = {
      kind: world.source.kind,
      acquire: () => Promise.reject(error),
      release() {},
      async close() {},
    };
    return createServedApp({ ...world.parts, database: openDatabase(source), log: () => {} });
  };
  const [down, failing] = [new DatabaseUnavailable(new Error('stopped')), new Error('failed')].map(
    failingWith,
  );
  const limited = createServedApp(world.parts);
  const info = { id: '1', route: '', client: { key: '192.0.2.1', loopback: false } };
  const spend = async (): Promise<number> =>
    (await limited(new Request('http://localhost:3000/api/v1'), info)).status;
  for (let sent = 0; (await spend()) !== 429; sent += 1) assert.ok(sent < 10_000, 'reads have a limit');
  const keyless = createServedApp({ ...world.parts, keyFile: memoryKeyFile(null) });
  for (const operation of check.description.operations) {
    const { method, path } = operation;
    const query = new URLSearchParams(queryExamples(operation));
    const address = `${exampleAddress(operation)}?${query}`;
    const isForm = method === 'POST' && !isV1(operation);
    const sent = {
      token,
      body: isForm ? new URLSearchParams({ queries: '{"q":{"query":"Kalray"}}' }) : undefined,
    };
    await check.send(method, address, { app: limited, info });
    await check.send(method, address, { ...sent, app: failing });
    await check.send(method, address, { ...sent, app: down });
    await check.send(method, address, { ...sent, app: down, headers: { accept: 'application/json' } });
    if (/^\/(journal|attestations|\.well-known)\//.test(path)) await check.get(address, { app: keyless });
  }
}

/** What the document's examples name and the example lacks: a version, credentials, an agenda and a vote. */
async function completeExample(world: World): Promise<void> {
  await fills(await world.enter('mandate/territory-lead'), '/donnees/registre', {});
  await issueCredentials(world.ctx, world.parts.publicUrl);
  const clerk = await world.enter('mandate/council-secretariat');
  const base = await draftSitting(clerk, { day: '2026-12-15' });
  const budget = { titleFr: 'Budget', object: 'Budget', note: 'Note.', nature: 'initial_budget' };
  await accepted(clerk, `${base}/preparation/points/nouveau`, budget);
  await convene(clerk, base);
  const sitting = playedSitting(world);
  await sitting.arrive(1, 100);
  await sitting.open();
  await sitting.openItem(1);
  await sitting.show(1, { against: 2, abstain: 3, chair: 'for' });
}

story('each declared answer is given on the example, and is valid', async (world) => {
  await addDailyRecords(world);
  await completeExample(world);
  const check = await ApiCheck.open(world.parts);
  const { token } = await apiAs(world, 'territory-lead');
  const reader = await apiAs(world, 'territory-lead', 'read');
  const lead = await world.enter('mandate/territory-lead');
  await accepted(lead, '/territoire/colonnes/nouvelle', { nameFr: 'Suivi', type: 'text' });
  await writeResources(check, token, reader.token);
  await mergeProfiles(lead, ['acme-3', 'acme-4'], 'Acme 3');
  for (const archivedOrMerged of ['acme-1', 'acme-4']) await check.get(`/acteurs/${archivedOrMerged}.json`);
  for (const one of [null, reader.token, (await apiAs(world, 'expert')).token])
    await readResources(check, one);
  await readFiles(check);
  await reconcile(check, ['Kalray', '507620557']);
  const [cohort] = (await check.get('/champions/cohortes.json')).body.cohorts;
  const bundle = await check.get(`/attestations/cohorte_${cohort.slug}_${cohort.members[0].slug}/1/lot.json`);
  assert.equal(bundle.status, 200);
  await sendBadRequests(check, token);
  await meetFailures(check, world, token);
  // These read nothing but cached settings, so the test cannot make them fail.
  const cannotFail = /^(openApi|oembed|(suggestProperty|suggestType|properties)Siren) 50[03] /;
  const unseen = check.unseen.filter((one) => !cannotFail.test(one));
  assert.deepEqual({ faults: check.faults, unseen }, { faults: [], unseen: [] });

  const profile = (await check.get('/acteurs/kalray.json')).body;
  const wrong = { ...profile, extra: 1, actor: { ...profile.actor, name: null } };
  assert.deepEqual(check.description.faults({ $ref: 'api#/components/schemas/ActorProfile' }, wrong), [
    ' has the undeclared field extra',
    '/actor/name must be string',
  ]);
});

onEmpty(
  'answers are valid on an empty instance, and for records with only their required fields',
  async (world) => {
    const empty = await ApiCheck.open(world.parts);
    await readResources(empty, null);
    await readFiles(empty);
    await reconcile(empty, ['Acme']);
    assert.deepEqual(empty.faults, []);

    await loadPeopleExample({ ...world.ctx, author: { kind: 'system', id: 'example', mandateId: null } });
    const sitting = await addSparseRecords(world);
    const check = await ApiCheck.open(world.parts);
    await readResources(check, null);
    const { token } = await apiAs(world, 'territory-lead');
    assert.deepEqual(await readResources(check, token), ['/api/v1/calls', '/api/v1/plans']);
    await readFiles(check);
    await reconcile(check, ['Acme', sparseSiren]);
    for (const address of [`${sitting}/ordre-du-jour.json`, '/donnees/registre/1/datapackage.json'])
      assert.equal((await check.get(address)).status, 200, address);
    const [total] = (await check.get('/api/v1/facts?year=2019')).body.items;
    assert.deepEqual([total.kind, total.yearTotal], [null, true]);
    assert.equal((await check.get(`/repertoire.json?q=${sparseSiren}`)).body.total, 1);
    assert.deepEqual((await check.get('/acteurs.json')).body.actors[0].summary, { fr: null, en: null });
    assert.deepEqual(check.faults, []);
  },
);
