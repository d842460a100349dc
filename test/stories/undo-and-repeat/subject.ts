// What the two properties know of a kind of record, and how they play several histories from one state.
import assert from 'node:assert/strict';
import { sha256 } from '#kit/base/ids.ts';
import { type World, worldOn } from '../../harness/world.ts';

export type Pick = <Choice>(...choices: Choice[]) => Choice;
export type Undo = () => Promise<unknown>;

/** How an action leaves its record until the undo. A move that this rules out is given another record. */
export type Standing = 'removed' | 'settled';

export interface Action<Life> {
  /** The routes and actions that it plays, as `writers.ts` names them. */
  readonly writers: readonly string[];
  readonly leaves?: Standing;
  play(life: Life, pick: Pick): Promise<Undo>;
}

export interface Import<Life> {
  readonly writers: readonly string[];
  /** The same choices give the same file. It is sent as the preview proposes, which may be to do nothing. */
  play(life: Life, pick: Pick): Promise<unknown>;
}

type Moves<Life> = Readonly<Record<string, (life: Life, pick: Pick, left?: Standing) => Promise<unknown>>>;

export interface Subject<Life> {
  /** Whether it starts without the example's people. */
  readonly isOnEmpty?: boolean;
  /** Stores the first records, and answers how to sign in and reach them. */
  start(world: World): Promise<(world: World) => Promise<Life>>;
  readonly actions: Readonly<Record<string, Action<Life>>>;
  readonly imports: Readonly<Record<string, Import<Life>>>;
  /** What other people do meanwhile. Each must be possible with and without any of the actions. */
  readonly others: Moves<Life>;
  /** What happens between an import and its repetition, which must leave it. */
  readonly corrections: Moves<Life>;
  /** What readers are given, one item for each record. */
  read(life: Life): Promise<unknown[]>;
}

/** Draws the same choices for the same seed, and adds them to `notes`. Neighbouring seeds give unrelated choices. */
export function picker(seed: number, notes: string[] = []): Pick {
  let count = 0;
  return (...choices) => {
    count += 1;
    const choice = choices[Number.parseInt(sha256(`${seed} ${count}`).slice(0, 8), 16) % choices.length];
    notes.push(String(choice));
    return choice;
  };
}

/** Runs `work` on another copy of the program, then rolls it back. The first copy's caches would outlive the rollback. */
export async function tryOut<Result>(base: World, work: (world: World) => Promise<Result>): Promise<Result> {
  const run = async (statement: string): Promise<void> => {
    const connection = await base.source.acquire();
    await connection.exec(statement).finally(() => base.source.release(connection));
  };
  await run('savepoint history');
  try {
    const world = worldOn(base.source, { example: false });
    world.at(new Date(base.ctx.now().getTime() + 60_000).toISOString());
    return await work(world);
  } finally {
    await run('rollback to savepoint history; release savepoint history');
  }
}

/** One line for each record, without what two equal histories may differ in: new ids, counters and times of writing. */
export function linesOf(records: readonly unknown[]): string[] {
  const isIncidental = (key: string): boolean =>
    /^(id|rank|version|createdAt|updatedAt|enteredAt)$/.test(key);
  return records
    .map((record) =>
      JSON.stringify(record, (key, value) => {
        if (isIncidental(key)) return undefined;
        return typeof value === 'bigint' ? String(value) : value;
      }),
    )
    .sort();
}

/** The lines that only one reading has. */
export function differences(expected: readonly string[], actual: readonly string[]): string[] {
  const unexpected = [...actual];
  const missing = expected.filter((line) => {
    const rank = unexpected.indexOf(line);
    if (rank >= 0) unexpected.splice(rank, 1);
    return rank < 0;
  });
  return [...missing.map((line) => `  expected ${line}`), ...unexpected.map((line) => `  found    ${line}`)];
}

/** A history's moves, each with its own seed so that it makes the same choices wherever it is played. */
export class History {
  readonly notes: string[] = [];
  readonly #world: World;
  readonly #start: number;

  constructor(world: World) {
    this.#world = world;
    this.#start = world.ctx.now().getTime();
  }

  async play<Result>(
    name: string,
    minute: number,
    seed: number,
    move: (pick: Pick) => Promise<Result>,
  ): Promise<Result> {
    const choices: string[] = [];
    this.#world.at(new Date(this.#start + minute * 60_000).toISOString());
    try {
      return await move(picker(seed, choices));
    } catch (error) {
      return assert.fail([...this.notes, `${name} [${choices}]`, (error as Error).stack].join('\n'));
    } finally {
      this.notes.push(`${name} [${choices}]`);
    }
  }
}
