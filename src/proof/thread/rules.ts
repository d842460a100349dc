export const stepNames = [
  'source',
  'figure',
  'criterion',
  'vote',
  'decision',
  'commitment',
  'euros',
] as const;
export type StepName = (typeof stepNames)[number];

/** One record of a step. */
export interface Item {
  readonly id: string;
  readonly title: string;
  /** What the picture shows under the title. */
  readonly value: string;
  /** What the table adds. */
  readonly details: readonly string[];
  readonly href: string;
  /** The items of the step before that it rests on; `all`: the candidature as a whole. */
  readonly from: readonly string[] | 'all';
  /** No record ties it to what comes before. */
  readonly unrecorded?: boolean;
}

export interface Step {
  readonly name: StepName;
  readonly items: readonly Item[];
  /** Said when there is no item. It depends on nothing that the reader may not see. */
  readonly empty: string;
  /** Which records these are. */
  readonly note?: string;
}

/** The picture has room for this many boxes a step; the table has every item. */
const boxesMax = 6;

/** The items that have a box of their own. The others share the last one. */
export function itemsShown({ items }: Step): readonly Item[] {
  return items.length > boxesMax ? items.slice(0, boxesMax - 1) : items;
}

/** A line between two steps. Heights are percentages; boxes are evenly spaced. */
export interface Line {
  readonly path: string;
  readonly dotted: boolean;
}

function heightOf(step: Step, index: number): number {
  const boxes = Math.max(1, Math.min(step.items.length, boxesMax));
  return Math.round((1000 * (Math.min(index, boxes - 1) + 0.5)) / boxes) / 10;
}

/** The lines that lead to `after`, in a 100 × 100 box. What rests on the whole candidature goes through the centre. */
export function linesBetween(before: Step, after: Step): Line[] {
  const lines = new Map<string, boolean>();
  const draw = ([x1, y1]: [number, number], [x2, y2]: [number, number], dotted: boolean): void => {
    const middle = (x1 + x2) / 2;
    const path = `M${x1} ${y1}C${middle} ${y1} ${middle} ${y2} ${x2} ${y2}`;
    lines.set(path, dotted && lines.get(path) !== false);
  };
  const starts = Array.from({ length: before.items.length || 1 }, (_, index) => heightOf(before, index));
  const ends = after.items.length > 0 ? after.items : [{ from: 'all', unrecorded: true } as const];
  for (const [index, { from, unrecorded = false }] of ends.entries()) {
    const end = heightOf(after, index);
    const dotted = unrecorded || before.items.length === 0;
    if (from === 'all') {
      for (const start of starts) draw([0, start], [50, 50], dotted);
      draw([50, 50], [100, end], dotted);
      continue;
    }
    for (const [rank, { id }] of before.items.entries())
      if (from.includes(id)) draw([0, heightOf(before, rank)], [100, end], dotted);
  }
  if (lines.size === 0) draw([0, 50], [100, 50], true);
  return [...lines].map(([path, dotted]) => ({ path, dotted }));
}

/** For a box, which holds a vote's result in words. Cut between two values or two words, so never inside a number. */
export function shortened(text: string): string {
  return text.length <= 110
    ? text
    : `${text.slice(0, 106).replace(text.includes(' · ') ? / ·[^·]*$/ : /,? [^ ]*$/, '')}…`;
}
