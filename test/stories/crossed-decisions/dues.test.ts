// Money received changes only by recording or removing a payment: random writers, compared with a separate count.
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { waitAMinute } from '../../harness/publishing-steps.ts';
import { seedsToPlay } from '../../harness/seeds.ts';
import { onPeople, type World } from '../../harness/world.ts';
import { readSources, root } from '../../house/read-imports.ts';
import { startLife } from './dues-life.ts';
import { coveredElsewhere, moves } from './dues-writers.ts';
import { assertWritersCovered } from './writers.ts';

const lives = Number(process.env['TOTEM_TEST_LIVES'] ?? 9);
const movesPerLife = 8;

const writesMembership =
  /(update|insert into|delete from) register\.(membership|dues_payment)\b|\b(store|revert)(Memberships|Payments)\(/;
const savesMembership =
  /\b(saveMembership|changeMemberships|savePayment|undoPaymentChange|issueReceiptAsTeam)\(/;

/** The source files that write a membership, and the values of `act` whose forms call one of its actions. */
function otherWriters(): string[] {
  return readSources().flatMap(({ path, text }) => {
    const forms = text.split(/^(?:export )?const /m).filter((one) => savesMembership.test(one));
    const actions = forms.flatMap((one) => /(?:act: |sentTo\(visit, )'(\w+)'/.exec(one)?.[1] ?? []);
    return [...(writesMembership.test(text) ? [path] : []), ...actions.map((name) => `action ${name}`)];
  });
}

test('every writer of memberships has a move, or names the test that covers it', () => {
  const exempted = Object.entries(coveredElsewhere).flatMap(([file, writers]) => {
    assert.ok(existsSync(join(root, file)), `${file} does not exist`);
    assert.match(readFileSync(join(root, file), 'utf8'), /membership|adherents/i, file);
    return writers.map((writer) => [writer, file]);
  });
  assertWritersCovered(
    /\/(adherents|adherer|adhesion|memberships)(\/|$)/,
    moves,
    Object.fromEntries(exempted),
    otherWriters(),
  );
});

async function live(world: World, seed: number): Promise<void> {
  const numbers = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 100 });
  const draw = <Choice>(choices: readonly Choice[]): Choice => choices[(numbers.pop() ?? 0) % choices.length];
  const [history, problems]: string[][] = [[], []];
  const pick = <Choice>(...choices: Choice[]): Choice => {
    const choice = draw(choices);
    history.push(`${history.pop()} [${choice}]`);
    return choice;
  };
  const life = await startLife(world, pick, problems);
  const played = new Set<string>();
  for (let count = 0; count < movesPerLife && problems.length === 0; count += 1) {
    const account = draw(life.accounts);
    const offered = Object.keys(moves).filter((name) => moves[name].isOffered(account));
    const unplayed = offered.filter((name) => !played.has(name));
    const name = draw(unplayed.length > 0 ? unplayed : offered);
    played.add(name);
    history.push(`${account.name}: ${name}`);
    waitAMinute(world);
    await moves[name].play(life, account).catch((error: Error) => problems.push(`${error.stack}`));
    await life.check();
  }
  const report = [
    `TOTEM_TEST_SEED=${seed} TOTEM_TEST_LIVES=1`,
    ...history,
    ...problems.map((one) => `    WRONG: ${one}`),
  ];
  assert.equal(problems.length, 0, report.join('\n'));
}

for (const firstSeed of seedsToPlay(1))
  for (let seed = firstSeed; seed < firstSeed + lives; seed += 1)
    onPeople(`money received changes only by recording or removing a payment (seed ${seed})`, (world) =>
      live(world, seed),
    );
