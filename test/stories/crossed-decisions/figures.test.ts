// A figure is hidden, then any writer gives it another number, and is perhaps undone. A colleague and a namesake must be untouched.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { waitAMinute } from '../../harness/publishing-steps.ts';
import { seedsToPlay } from '../../harness/seeds.ts';
import { onPeople, type World } from '../../harness/world.ts';
import { decisions } from './figures-decisions.ts';
import { type Life, measures, publicMarkers, startLife, teamValues, waitTwoDays } from './figures-life.ts';
import { type Undo, withoutMove, writers } from './figures-writers.ts';
import { assertWritersCovered } from './writers.ts';

const lives = Number(process.env['TOTEM_TEST_LIVES'] ?? 9);
const writersPerLife = 4;

test('every writer of figures has a move, or a reason for none', () =>
  assertWritersCovered(
    /\/(acteurs|mon-entreprise|api\/v1)\/(.*\/)?(chiffres|faits|facts|faits-entreprises|indicateurs|imports|doublons|separation)(\/|$)|\/territoire\/(a-traiter|decompte|enquetes\/:id\/reponses|acteurs\/(cellules|annulation|selection\/valeur))/,
    { ...decisions, ...writers },
    withoutMove,
  ));

async function valuesOf(life: Life): Promise<string> {
  return [...new Set((await teamValues(life)).map(({ value }) => value))].sort().join();
}

async function live(world: World, seed: number): Promise<void> {
  const numbers = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 100 });
  const draw = <Choice>(...choices: Choice[]): Choice => choices[(numbers.pop() ?? 0) % choices.length];
  const life = await startLife(world, measures[seed % measures.length], draw);
  const history = [`TOTEM_TEST_SEED=${seed} TOTEM_TEST_LIVES=1`, `a list gives a ${life.measure}`];
  const step = async <Result>(name: string, play: () => Promise<Result>): Promise<Result> => {
    const isLater = draw(false, false, true);
    history.push(isLater ? `${name}, two days later` : name);
    if (isLater) await waitTwoDays(life);
    waitAMinute(world);
    return play().catch((error: Error) => assert.fail([...history, error.stack].join('\n')));
  };
  const before = await publicMarkers(life);
  const bystanders = before.filter((one) => one.startsWith('742'));
  assert.ok(bystanders.length >= 2 && before.length > bystanders.length, before.join());
  const check = async (): Promise<void> =>
    assert.deepEqual(
      await publicMarkers(life),
      bystanders,
      [...history, ...(await publicMarkers(life))].join('\n'),
    );
  const write = async (name: string): Promise<{ undo: Undo; held: string }> => {
    const held = await valuesOf(life);
    return { held, undo: await step(name, () => writers[name].play(life)) };
  };
  const perhapsUndo = async ({ undo, held }: { undo: Undo; held: string }): Promise<void> => {
    if (!undo || !life.isListed || draw(true, false)) return;
    await step('undo', undo);
    await check();
    assert.equal(await valuesOf(life), held, history.join('\n'));
  };

  const earlier = draw(true, false) ? await write('the list’s next version') : null;
  const hidings = Object.keys(decisions).slice(0, 3);
  const decision = draw(...hidings, ...hidings, ...Object.keys(decisions));
  await step(decision, () => decisions[decision].play(life));
  await check();
  if (earlier) await perhapsUndo(earlier);
  for (let count = 0; count < writersPerLife; count += 1) {
    const offered = Object.keys(writers).filter((name) => writers[name].isOffered?.(life) ?? true);
    const written = await write(count === 0 && seed % 2 === 1 ? 'the list’s next version' : draw(...offered));
    await check();
    await perhapsUndo(written);
  }
}

for (const firstSeed of seedsToPlay(1))
  for (let seed = firstSeed; seed < firstSeed + lives; seed += 1)
    onPeople(`a hidden figure stays hidden, whoever writes it next (seed ${seed})`, (world) =>
      live(world, seed),
    );
