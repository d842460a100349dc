import type { z } from 'zod';
import type { Said } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { ok } from '#kit/base/result.ts';
import type { Fault, Form } from '#kit/http/form.ts';
import { readForm } from '#kit/http/form.ts';

/** Narrows a table of messages to its refusals, whose keys are in capitals. */
export function refusalsIn<Words>(words: Words): Pick<Words, keyof Words & Uppercase<string>> {
  return words;
}

/** `readForm`, with every fault given a code that has a sentence. */
export function readFields<Schema extends z.ZodType, Code extends string>(
  form: Form,
  schema: Schema,
  refusals: Readonly<Record<Code, Said>>,
): Result<z.output<Schema>, Fault<Code | 'REQUIRED'>> {
  const read = readForm(form, schema);
  if (read.ok) return read;
  const isKnown = (code: string): code is Code => code in refusals;
  return {
    ok: false,
    refusals: read.refusals.map(({ field, code }) => ({ field, code: isKnown(code) ? code : 'REQUIRED' })),
  };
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
