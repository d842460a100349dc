// The options of `npm test`.
import { parseArgs } from 'node:util';
import { readShard, type Shard } from './shards.ts';

export interface Options {
  /** Kinds, paths, `--all`, `--rest` and `--share`: what `select` reads. */
  readonly args: readonly string[];
  readonly shard: Shard | null;
  /** Only the tests whose name contains this text, in any case. */
  readonly name: string | undefined;
  readonly watch: boolean;
  readonly debug: boolean;
  /** Prints what would run, and runs nothing. */
  readonly list: boolean;
}

/** Throws an error that says what is wrong. */
export function readOptions(given: readonly string[]): Options {
  const flag = { type: 'boolean', default: false } as const;
  const text = { type: 'string' } as const;
  const { values, positionals } = parseArgs({
    args: [...given],
    allowPositionals: true,
    options: {
      all: flag,
      rest: flag,
      share: flag,
      watch: flag,
      debug: flag,
      list: flag,
      shard: text,
      name: text,
    },
  });
  const { name, watch, debug, list } = values;
  const shard = values.shard === undefined ? null : readShard(values.shard);
  if (values.shard !== undefined && !shard) throw new Error('Give a shard as i/n, such as --shard 2/3.');
  if (name?.trim() === '') throw new Error('Give --name some words of a test’s name.');
  if ((watch || debug) && positionals.length === 0 && !name)
    throw new Error('With --watch or --debug, give a test file, a folder or --name.');
  const parts = (['all', 'rest', 'share'] as const).filter((part) => values[part]).map((part) => `--${part}`);
  return { args: [...parts, ...positionals], shard, name, watch, debug, list };
}
