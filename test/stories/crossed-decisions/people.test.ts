// A decision about a contact, then a writer of letters or contacts, then perhaps the undo. A colleague and a namesake must lose nothing.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { waitAMinute } from '../../harness/publishing-steps.ts';
import { seedsToPlay } from '../../harness/seeds.ts';
import { filedLetterNames } from '../../harness/signatory-steps.ts';
import { onPeople, type World } from '../../harness/world.ts';
import { decisions, type Move } from './people-decisions.ts';
import { type Life, problemsOf, startLife } from './people-life.ts';
import { withoutMove, writers } from './people-writers.ts';
import { assertWritersCovered } from './writers.ts';

const lives = Number(process.env['TOTEM_TEST_LIVES'] ?? 6);
const roundsPerLife = 3;
const openings = ['remind all', 'send a PDF by the link', 'add the director’s PDF'];

test('every writer of letters and contacts has a move, or a reason for none', () =>
  assertWritersCovered(
    /\/(lettres|soutien|soutenir|contacts|personnes|rejoindre|mail-statuses|adresses-a-verifier|donnees-personnelles)(\/|$)/,
    { ...decisions, ...writers },
    withoutMove,
  ));

/** Every filed letter that no confirmation named keeps its bytes and its number. */
async function filingProblems({ team, dossier, filed, letters }: Life): Promise<string[]> {
  if (filed === null) return [];
  const now = await filedLetterNames(team, dossier);
  return letters
    .filter(({ mark, isErased }) => now[mark] !== (isErased ? undefined : filed[mark]))
    .map(({ mark }) => `in the filed zip, "${mark}" was ${filed[mark]} and is ${now[mark]}`);
}

async function live(world: World, seed: number): Promise<void> {
  const numbers = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 200 });
  const draw = <Choice>(choices: readonly Choice[]): Choice => choices[(numbers.pop() ?? 0) % choices.length];
  const history = ['a namesake signs'];
  const life = await startLife(world, (...choices) => {
    const choice = draw(choices);
    history.push(`${history.pop()} [${choice}]`);
    return choice;
  });
  const seen = new Set<string>();
  const step = async <Result>(
    name: string,
    play: (problems: string[]) => Promise<Result>,
  ): Promise<Result> => {
    const problems: string[] = [];
    history.push(name);
    waitAMinute(world);
    const result = await play(problems).catch((error: Error) =>
      assert.fail([...history, error.stack].join('\n')),
    );
    for (const problem of [...problems, ...(await problemsOf(life))]) {
      if (!seen.has(problem)) history.push(`    WRONG: ${problem}`);
      seen.add(problem);
    }
    return result;
  };
  const play = async <Result>(
    moves: Record<string, Move<Result>>,
    given?: string,
  ): Promise<Result | null> => {
    const offered = Object.keys(moves).filter(
      (name) => moves[name].isOffered(life) && (given ?? name) === name,
    );
    if (offered.length === 0) return null;
    const name = draw(offered);
    return step(name, (problems) => moves[name].play(life, problems));
  };
  const perhapsWait = async (): Promise<void> => {
    if (draw([true, true, false])) return;
    history.push('two days pass');
    world.at(new Date(world.ctx.now().getTime() + 2 * 86_400_000).toISOString());
    life.team = await world.enter('mandate/territory-lead');
  };

  await play(writers, 'ask');
  await play(writers, draw(openings));
  for (let round = 0; round < roundsPerLife; round += 1) {
    const undo = await play(decisions);
    await perhapsWait();
    await play(writers);
    await perhapsWait();
    if (undo && draw([true, false])) await step('undo the decision', undo);
    await play(writers);
  }
  await play(decisions, 'erase the contact');
  await step('download the filed zip', async (problems) => problems.push(...(await filingProblems(life))));
  assert.equal(seen.size, 0, [`TOTEM_TEST_SEED=${seed} TOTEM_TEST_LIVES=1`, ...history].join('\n'));
}

for (const firstSeed of seedsToPlay(1))
  for (let seed = firstSeed; seed < firstSeed + lives; seed += 1)
    onPeople(`a decision about a person holds, and reaches nobody else (seed ${seed})`, (world) =>
      live(world, seed),
    );
