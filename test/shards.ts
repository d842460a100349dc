// `--shard i/n`: divides a selection into n parts of about the same time, for n machines.
import { type Kind, labelOf, type Selection } from './kinds.ts';
import { recordedSeconds, split } from './timings.ts';

export interface Shard {
  /** From 1. */
  readonly index: number;
  readonly count: number;
}

const checksSeconds = 60;

/** Null unless the text is `i/n` with 1 ≤ i ≤ n. */
export function readShard(text: string): Shard | null {
  const [index = 0, count = 0] = /^(\d{1,3})\/(\d{1,3})$/.exec(text)?.slice(1).map(Number) ?? [];
  return index >= 1 && index <= count ? { index, count } : null;
}

/** The stories that record the write probes stay with the tests that read them. */
export function shardOf(selection: Selection, { index, count }: Shard): Selection {
  const unitOf = (kind: Kind, file: string): string => (kind.probes ? 'probes' : `${labelOf(kind)}: ${file}`);
  const seconds = new Map<string, number>(selection.checks ? [['checks', checksSeconds]] : []);
  for (const [kind, files] of selection.files)
    for (const file of files) {
      const unit = unitOf(kind, file);
      seconds.set(unit, (seconds.get(unit) ?? 0) + recordedSeconds(labelOf(kind), file));
    }
  const units = new Set(split([...seconds.keys()], count, (unit) => seconds.get(unit) ?? 0)[index - 1]);
  const files = [...selection.files]
    .map(([kind, own]) => [kind, own.filter((file) => units.has(unitOf(kind, file)))] as const)
    .filter(([, own]) => own.length > 0);
  return { ...selection, checks: units.has('checks'), files: new Map(files) };
}
