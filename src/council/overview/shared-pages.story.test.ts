import assert from 'node:assert/strict';
import { gunzipSync } from 'node:zlib';
import { rehearsal, seatsFrom } from '../../../test/harness/rehearsal.ts';
import { story } from '../../../test/harness/world.ts';

const asBrowser = { headers: { 'accept-encoding': 'gzip' } };

story('a thousand spectators share one drawing, and each act makes a new one at once', async (world) => {
  const hall = await rehearsal(world);
  await hall.arrive(1, 64);
  for (const act of ['Ouvrir la séance', 'Ouvrir le point 2', 'Donner la parole : Rapporteur 1 (fictif)'])
    await hall.press(act);
  const spectator = world.visitor();
  const etagOf = async (path: string) => (await spectator.raw(path, asBrowser)).headers.get('etag');
  for (const path of [hall.base, `${hall.base}/ecran`, `/en${hall.base}`]) {
    const first = await spectator.raw(path, asBrowser);
    assert.equal(first.headers.get('content-encoding'), 'gzip');
    assert.equal(await etagOf(path), first.headers.get('etag'));
    const again = { headers: { ...asBrowser.headers, 'if-none-match': first.headers.get('etag') ?? '' } };
    assert.equal((await world.visitor().raw(path, again)).status, 304);
  }
  // A quarter of a second later the clock has gone on; an act is on the page in the same instant.
  const before = await etagOf(`${hall.base}/ecran`);
  world.at('2026-11-23T09:00:01Z');
  const later = await etagOf(`${hall.base}/ecran`);
  assert.notEqual(later, before);
  await hall.press('Mettre aux voix le point 2');
  assert.match((await hall.hall()).text, /0 bulletin reçu sur 64 attendus/);
  await hall.vote([7], 'for');
  assert.match((await hall.hall()).text, /1 bulletin reçu sur 64 attendus/);
});

story(
  'what is shared holds nothing of anybody: no form, no name; what is personal is never kept',
  async (world) => {
    const hall = await rehearsal(world);
    await hall.arrive(1, 64);
    const steps: readonly (() => Promise<unknown>)[] = [
      () => hall.press('Ouvrir la séance'),
      () => hall.press('Ouvrir le point 1'),
      () => hall.press('Mettre aux voix le point 1'),
      () => hall.vote(seatsFrom(1, 3), 'against'),
      () => hall.press('Clore le scrutin du point 1'),
      () => hall.press('Proclamer le résultat du point 1'),
    ];
    for (const step of steps) {
      await step();
      for (const path of [hall.base, `${hall.base}/ecran`]) {
        const shared = await world.visitor().get(path);
        assert.doesNotMatch(shared.body, /name="once"/, `a submission key is shared on ${path}`);
      }
      const own = await hall.president.raw(hall.base, asBrowser);
      assert.equal(own.headers.get('cache-control'), 'private, no-store');
      assert.equal(own.headers.get('etag'), null);
      assert.equal(own.headers.get('content-encoding'), null);
    }
  },
);

story('a page says how far the sitting had come when its visit began', async (world) => {
  const hall = await rehearsal(world);
  const versionOf = async () =>
    Number((await hall.hall()).root.querySelector('[data-live-version]')?.getAttribute('data-live-version'));
  const before = await versionOf();
  await hall.arrive(1, 64);
  const after = await versionOf();
  assert.ok(after > before);
  world.parts.live.publish('council/sitting/another');
  assert.equal(await versionOf(), after, 'another sitting makes nobody look again');
  const subject = (await hall.hall()).root.querySelector('[data-live]')?.getAttribute('data-live') ?? '';
  const told: number[] = [];
  const leave = world.parts.live.subscribe(subject, (version) => told.push(version));
  await hall.press('Ouvrir la séance');
  leave();
  assert.deepEqual(told, [await versionOf()], 'an open page is notified once, before the action is answered');
});

story(
  'the stream brings the page that a visitor would fetch, whoever listens, and no other',
  async (world) => {
    const hall = await rehearsal(world);
    await hall.arrive(1, 64);
    const body = (await hall.hall()).root.querySelector('body[data-live-public]');
    const subject = body?.getAttribute('data-live');
    assert.doesNotMatch((await hall.president.get(hall.base)).body, /data-live-public/);
    const paths = [`${hall.base}/bureau`, '/acteurs.csv', '/conseil/seances/aucune', `/en${hall.base}`];
    const pages = paths.map((path) => `&page=${encodeURIComponent(`${subject} ${path}`)}`).join('');
    const stream = await hall.president.raw(`/en-direct?sujets=${subject}${pages}`);
    await hall.press('Ouvrir la séance');
    const messages: string[][] = [];
    for await (const bytes of stream.body ?? []) {
      messages.push(Buffer.from(bytes).toString().trim().split(' ').slice(2));
      if (messages.length > 1 && messages.at(-1)?.length === 1 && messages.at(-1)?.[0] !== messages[0]?.[0])
        break;
    }
    const pushed = messages.filter((one) => one.length > 1);
    assert.deepEqual(
      pushed.map(([version, path]) => [version, path]),
      [[messages.at(-1)?.[0], `/en${hall.base}`]],
    );
    const page = gunzipSync(Buffer.from(pushed[0]?.[2] ?? '', 'base64')).toString();
    assert.equal(page, (await world.visitor().get(`/en${hall.base}`)).body);
  },
);

story('pages of a candidature follow nothing: what is in a draft is never announced', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const path = '/candidatures/digital-grenoble-repetition';
  for (const address of [path, `${path}/dossier`, `${path}/dossier/verification`]) {
    const page = await lead.get(address);
    assert.equal(page.status, 200, address);
    assert.doesNotMatch(page.body, /data-live/);
  }
});
