// The team and two companies act in random order. After each move, every reader must find what a separate model allows, and no more.
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { mailAllContacts } from '../harness/person-steps.ts';
import { twoCompanies, waitAMinute } from '../harness/publishing-steps.ts';
import { seedsToPlay } from '../harness/seeds.ts';
import { onPeople, type World } from '../harness/world.ts';
import { Model, type Profile } from './publishing/model.ts';
import { type Life, type Move, type MoveName, moves, offeredMoves, type Turn } from './publishing/moves.ts';
import { peopleMoves } from './publishing/people-moves.ts';
import { disagreements } from './publishing/readings.ts';

const lives = Number(process.env['TOTEM_TEST_LIVES'] ?? 3);
const movesPerLife = 30;
const opening: readonly MoveName[] = [
  'the company writes a need',
  'the company writes its pitch',
  'the team enters a fact',
];

const allMoves: Record<string, Move> = { ...moves, ...peopleMoves };

async function live(world: World, seed: number, among: Record<string, Move>): Promise<void> {
  const numbers = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: movesPerLife * 10 });
  const draw = <Choice>(choices: readonly Choice[]): Choice => choices[(numbers.pop() ?? 0) % choices.length];
  const model = new Model();
  const life: Life = {
    model,
    companies: await twoCompanies(world),
    strangers: new Map(),
    mailed: '',
    hasReport: false,
    undo: null,
  };
  for (const { email } of Object.values(life.companies)) model.mayBeMailed.set(email, true);
  const history: string[] = [];
  const play = async (profile: Profile, given?: MoveName): Promise<void> => {
    const pick = <Choice>(...choices: Choice[]): Choice => {
      const choice = draw(choices);
      history.push(`${history.pop()} [${choice}]`);
      return choice;
    };
    const turn: Turn = { life, model, profile, company: life.companies[profile], pick };
    const name = given ?? draw(offeredMoves(turn, among));
    history.push(`${profile}: ${name}`);
    waitAMinute(world);
    await allMoves[name]
      .play(turn)
      .catch((error: Error) => assert.fail([...history, error.stack].join('\n')));
  };
  for (const name of opening) for (const profile of ['a', 'b'] as const) await play(profile, name);

  const problems = new Set<string>();
  const everPublic = new Set<string>();
  await mailAllContacts(world, life.companies.a.team, 'Première lettre');
  for (let count = 0; count < movesPerLife; count += 1) {
    const profile = model.isMerged ? 'a' : draw<Profile>(['a', 'a', 'b']);
    await play(profile);
    for (const [problem, paths] of await disagreements(life, profile, everPublic)) {
      if (!problems.has(problem)) history.push(`    WRONG: ${problem} (${paths.join(' ')})`);
      problems.add(problem);
    }
  }
  assert.equal(problems.size, 0, [`TOTEM_TEST_SEED=${seed} TOTEM_TEST_LIVES=1`, ...history].join('\n'));
}

for (const firstSeed of seedsToPlay(1)) {
  for (let seed = firstSeed; seed < firstSeed + lives; seed += 1)
    onPeople(`only whoever hid a thing publishes it (seed ${seed})`, (world) => live(world, seed, allMoves));

  onPeople(`access, consent and refusals follow the person (seed ${firstSeed})`, (world) =>
    live(world, firstSeed, peopleMoves),
  );
}
