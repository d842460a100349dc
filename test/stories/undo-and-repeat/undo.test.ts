// Each history is played twice from one state: with an action and its undo, and without them. Readers must find the same.
import assert from 'node:assert/strict';
import { seedsToPlay } from '../../harness/seeds.ts';
import { onEmpty, onPeople, type World } from '../../harness/world.ts';
import {
  type Action,
  differences,
  History,
  linesOf,
  type Pick,
  picker,
  type Subject,
  tryOut,
} from './subject.ts';
import { subjects } from './subjects.ts';

const lives = Number(process.env['TOTEM_TEST_LIVES'] ?? 1);

function shuffled(names: readonly string[], draw: Pick): string[] {
  const left = [...names];
  return names.flatMap(() => left.splice(left.indexOf(draw(...left)), 1));
}

async function problemsOf<Life>(
  base: World,
  subject: Subject<Life>,
  open: (world: World) => Promise<Life>,
  [name, action]: [string, Action<Life>],
  seed: number,
): Promise<string[]> {
  const draw = picker(seed);
  const [first, between] = [
    draw(...Object.keys(subject.others)),
    shuffled(Object.keys(subject.others), draw),
  ];
  const live = (withAction: boolean) =>
    tryOut(base, async (world) => {
      const [life, history] = [await open(world), new History(world)];
      const other = (move: string, minute: number) =>
        history.play(move, minute, seed * 10 + minute, (pick) =>
          subject.others[move](life, pick, action.leaves),
        );
      await other(first, 1);
      const undo =
        withAction && (await history.play(name, 2, seed * 10 + 2, (pick) => action.play(life, pick)));
      for (const [rank, move] of between.entries()) await other(move, 3 + rank);
      if (undo) await history.play('undo', 9, seed, undo);
      return { notes: history.notes, lines: linesOf(await subject.read(life)) };
    });
  const [without, undone] = [await live(false), await live(true)];
  assert.ok(without.lines.length > 0);
  const found = differences(without.lines, undone.lines);
  return found.length === 0 ? [] : ['', ...undone.notes, ...found];
}

for (const firstSeed of seedsToPlay(1))
  for (const [kind, subject] of Object.entries(subjects))
    (subject.isOnEmpty ? onEmpty : onPeople)(
      `${kind}: an action and its undo leave things as if it had never happened (seed ${firstSeed})`,
      async (world) => {
        const open = await subject.start(world);
        const problems: string[] = [];
        for (const [rank, action] of Object.entries(subject.actions).entries())
          for (let life = 0; life < lives; life += 1)
            problems.push(
              ...(await problemsOf(world, subject, open, action, firstSeed + 1000 * rank + life)),
            );
        assert.equal(problems.length, 0, [`TOTEM_TEST_SEED=${firstSeed}`, ...problems].join('\n'));
      },
    );
