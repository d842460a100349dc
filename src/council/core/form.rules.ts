import { ok, type Result } from '#kit/base/result.ts';

/** Narrows a table of messages to its refusals, whose keys are in capitals. */
export function refusalsIn<Words>(words: Words): Pick<Words, keyof Words & Uppercase<string>> {
  return words;
}

/** Counts as done what was refused only because it is done already: `ALREADY_DONE`, or one of `codes`. */
export function acceptRepeat<Refusal extends { readonly code: string }>(
  done: Result<unknown, Refusal>,
  ...codes: readonly string[]
): Result<unknown, Refusal> {
  const repeated =
    !done.ok && done.refusals.every(({ code }) => code === 'ALREADY_DONE' || codes.includes(code));
  return repeated ? ok(null) : done;
}
