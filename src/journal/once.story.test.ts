import assert from 'node:assert/strict';
import { ok } from '#kit/base/result.ts';
import { Stop } from '#kit/http/stop.ts';
import { onEmpty, onPeople, type World } from '../../test/harness/world.ts';
import { claimOnce, onceConstraint } from './once.ts';
import { record } from './record.ts';
import { recordTogether } from './record-together.ts';

const once = 'one-key-for-all';
const event = { event: 'thing.done', subject: 'test/thing' };
const ctxOf = ({ ctx }: World, formAddress: string | null) => (formAddress ? { ...ctx, formAddress } : ctx);

async function send(world: World, address: string | null): Promise<string> {
  const done = await record(
    ctxOf(world, address),
    event,
    async (tx) => ok(await claimOnce(tx.withTables(), once, world.ctx.now())),
    { [onceConstraint]: 'already' },
  );
  return done.ok ? 'written' : done.refusals.join();
}

onEmpty('one key sent to two forms is written by each, once', async (world) => {
  const answers: string[] = [];
  for (const address of ['/a', '/b', '/a', '/b']) answers.push(await send(world, address));
  assert.deepEqual(answers, ['written', 'written', 'already', 'already']);
});

onEmpty('a key stored without its form, as the first release did, is still spent', async (world) => {
  assert.deepEqual([await send(world, null), await send(world, '/a')], ['written', 'already']);
});

onEmpty('in a shared commit, the key of another form is refused and not reported as done', async (world) => {
  const act = recordTogether<null, null, null, null, string>({
    lock: async () => null,
    read: async () => null,
    decide: () => ok({ rows: [], events: [event] }),
    write: async () => {},
    constraints: { [onceConstraint]: 'already' },
    full: 'full',
  });
  const sendTo = (address: string) =>
    act(ctxOf(world, address), { key: 'all', once, asked: null }).then(
      (done) => (done.ok ? 'written' : done.refusals.join()),
      (error: unknown) => (error instanceof Stop ? 'refused' : String(error)),
    );
  assert.deepEqual(await Promise.all(['/a', '/b', '/a'].map(sendTo)), ['written', 'refused', 'already']);
  assert.deepEqual([await sendTo('/b'), await sendTo('/a')], ['refused', 'already']);
});

onPeople('a post published and corrected under one key keeps the correction', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const fields = {
    titleFr: 'Une clé',
    titleEn: 'One key',
    bodyFr: 'Avant.',
    bodyEn: 'Before.',
    once,
    publish: 'yes',
  };
  await lead.post('/actualites/nouvelle', fields);
  assert.equal((await lead.post('/en/actualites/nouvelle', fields)).status, 200, 'the same form in English');
  const form = await lead.get('/actualites/une-cle/modifier');
  const hidden = form.root
    .querySelectorAll('main input[type=hidden]')
    .map((one) => [one.attrs['name'], one.attrs['value']]);
  await lead.post(form.path, { ...Object.fromEntries(hidden), ...fields, bodyFr: 'Après.' });
  assert.match((await lead.get('/actualites/une-cle')).text, /Après\./);
});
