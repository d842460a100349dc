// Random lives of requests for a letter: the list, the counts, the reminders, the public page, the note and the dossier agree.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { waitAMinute } from '../../harness/publishing-steps.ts';
import { seedsToPlay } from '../../harness/seeds.ts';
import { onPeople, type World } from '../../harness/world.ts';
import { assertWritersCovered } from '../crossed-decisions/writers.ts';
import { checkReaders, startLife } from './life.ts';
import { checkReminders, moves, teamRoute } from './moves.ts';

const lives = Number(process.env['TOTEM_TEST_LIVES'] ?? 4);
const movesPerLife = 12;

test('every writer of a request has a move, or a reason for none', () =>
  assertWritersCovered(/\/(lettres|soutenir)(\/|$)/, moves, {
    [teamRoute]: 'It starts a request, as the table does',
    [`${teamRoute}/relance`]: 'It is tried after the moves',
    [`${teamRoute}/:id/rappel`]: 'It is tried after the moves',
    [`${teamRoute}/retrait`]: 'It withdraws each request as its row does',
    [`${teamRoute}/modele`]: 'It changes no request',
    [`${teamRoute}/:id/effacement`]: 'An erased signatory’s letter keeps its state',
    'POST /lettres/:token/lien': 'No life outlasts a link: see requests.story.test.ts',
  }));

async function live(world: World, seed: number): Promise<void> {
  const numbers = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 200 });
  const draw = <Choice>(choices: readonly Choice[]): Choice => choices[(numbers.pop() ?? 0) % choices.length];
  const history = [`TOTEM_TEST_SEED=${seed} TOTEM_TEST_LIVES=1`];
  const life = await startLife(world, (...choices) => {
    const choice = draw(choices);
    history.push(`${history.pop()} [${choice}]`);
    return choice;
  });
  try {
    for (let played = 0; played < movesPerLife; played += 1) {
      const able = (name: string) => life.companies.filter((one) => moves[name].isOffered(one, life));
      const name = draw(Object.keys(moves).filter((one) => able(one).length > 0));
      const company = draw(able(name));
      history.push(`${company.name}: ${name}`);
      await moves[name].play(company, life);
      waitAMinute(world);
      await checkReaders(life);
      await checkReminders(life);
    }
  } catch (error) {
    assert.fail([...history, (error as Error).stack].join('\n'));
  }
}

for (const firstSeed of seedsToPlay(1))
  for (let seed = firstSeed; seed < firstSeed + lives; seed += 1)
    onPeople(`every reader agrees on each request (seed ${seed})`, (world) => live(world, seed));
