// Conditional questions need no script: each condition of a form has a number, the options that meet it carry that
// number, and `questions.css` hides the question while none of them is chosen.

/** Met while the choice, radio or tick question `name`, or one of several, has one of these values. */
export interface Condition {
  readonly name: string | readonly string[];
  readonly is: readonly string[];
}

interface Conditional {
  readonly kind: string;
  readonly when?: Condition;
  readonly questions?: readonly Conditional[];
}

/** As many as the style sheet has rules for. Later ones, and those inside `rows`, always show their question. */
const conditionsMax = 8;

export function conditionsOf(questions: readonly Conditional[]): Condition[] {
  const within = (all: readonly Conditional[]): Condition[] =>
    all.flatMap((one) => [
      ...(one.when ? [one.when] : []),
      ...(one.kind === 'rows' ? [] : within(one.questions ?? [])),
    ]);
  return [...new Map(within(questions).map((one) => [JSON.stringify(one), one])).values()].slice(
    0,
    conditionsMax,
  );
}

export function numberOf(conditions: readonly Condition[], condition: Condition): number | undefined {
  return conditions.findIndex((one) => JSON.stringify(one) === JSON.stringify(condition)) + 1 || undefined;
}

/** The numbers of the conditions that this answer meets. */
export function numbersMet(
  conditions: readonly Condition[],
  name: string,
  value: string,
): string | undefined {
  const met = conditions.flatMap((one, index) =>
    [one.name].flat().includes(name) && one.is.includes(value) ? [index + 1] : [],
  );
  return met.join(' ') || undefined;
}
