// A file is imported, other people work, and the same file is imported again. Readers must find no change, and nobody is mailed.
import assert from 'node:assert/strict';
import { seedsToPlay } from '../../harness/seeds.ts';
import { outbox } from '../../harness/stored.ts';
import { onEmpty, onPeople, type World } from '../../harness/world.ts';
import { differences, History, type Import, linesOf, type Subject, tryOut } from './subject.ts';
import { subjects } from './subjects.ts';

const lives = Number(process.env['TOTEM_TEST_LIVES'] ?? 1);

function problemsOf<Life>(
  base: World,
  subject: Subject<Life>,
  open: (world: World) => Promise<Life>,
  [name, file]: [string, Import<Life>],
  seed: number,
): Promise<string[]> {
  return tryOut(base, async (world) => {
    const [life, history] = [await open(world), new History(world)];
    const read = async () =>
      linesOf([...(await subject.read(life)), { mails: (await outbox(world)).length }]);
    const send = async (minute: number): Promise<string[]> => {
      const before = await read();
      await history.play(name, minute, seed * 10, (pick) => file.play(life, pick));
      return differences(before, await read());
    };
    assert.notDeepEqual(await send(1), [], `the first import changes nothing: ${history.notes}`);
    const problems = await send(2);
    for (const [rank, [move, play]] of Object.entries(subject.corrections).entries())
      await history.play(move, 3 + rank, seed * 10 + 1 + rank, (pick) => play(life, pick));
    problems.push(...(await send(9)));
    return problems.length === 0 ? [] : ['', ...history.notes, ...problems];
  });
}

for (const firstSeed of seedsToPlay(1))
  for (const [kind, subject] of Object.entries(subjects).filter(
    ([, one]) => Object.keys(one.imports).length > 0,
  ))
    (subject.isOnEmpty ? onEmpty : onPeople)(
      `${kind}: the same file imported twice changes nothing (seed ${firstSeed})`,
      async (world) => {
        const open = await subject.start(world);
        const problems: string[] = [];
        for (const [rank, file] of Object.entries(subject.imports).entries())
          for (let life = 0; life < lives; life += 1)
            problems.push(...(await problemsOf(world, subject, open, file, firstSeed + 1000 * rank + life)));
        assert.equal(problems.length, 0, [`TOTEM_TEST_SEED=${firstSeed}`, ...problems].join('\n'));
      },
    );
