import { z } from 'zod';
import { ok, type Result } from '#kit/base/result.ts';
import { type Fault, type Form, readForm } from '#kit/http/form.ts';
import { dueField, type NewRequest, optionalText } from '../requests/rules.ts';

export const completenessStates = ['unchecked', 'incomplete', 'complete'] as const;
export type Completeness = (typeof completenessStates)[number];

/** What an incomplete application lacks. */
export interface Missing {
  /** Keys of the call. */
  readonly items: readonly string[];
  /** What the call has no key for. */
  readonly others: readonly string[];
  readonly said: string;
  readonly due: string | null;
}

export type Check =
  | { readonly outcome: 'complete' | 'unchecked' }
  | { readonly outcome: 'incomplete'; readonly missing: Missing };

const missingForm = z.object({
  others: optionalText().transform((typed) => typed.split('\n').flatMap((line) => line.trim() || [])),
  said: optionalText(),
  due: dueField,
});

export function readMissing(form: Form): Result<Missing, Fault> {
  const read = readForm(form, missingForm);
  return read.ok ? ok({ ...read.value, items: [...new Set(form.all('item'))] }) : read;
}

export type MissingRefusal = 'MISSING_ITEM_REQUIRED' | 'ITEM_UNKNOWN' | 'DUE_PAST';

export function missingRefusals(
  { items, others, due }: Missing,
  knownItems: readonly string[],
  today: string,
): MissingRefusal[] {
  const refusals: MissingRefusal[] = [];
  if (items.length + others.length === 0) refusals.push('MISSING_ITEM_REQUIRED');
  if (items.some((key) => !knownItems.includes(key))) refusals.push('ITEM_UNKNOWN');
  if (due !== null && due < today) refusals.push('DUE_PAST');
  return refusals;
}

/** One request for each missing thing. */
export function missingRequests({ items, others, said, due }: Missing): NewRequest[] {
  const shared = { reason: 'missing', said, due, clock: null } as const;
  return [
    ...items.map((item) => ({ ...shared, item, about: null })),
    ...others.map((about) => ({ ...shared, item: null, about })),
  ];
}

/** The message and the list as one text, for a call that asks for everything in one request. */
export function missingText({ others, said }: Missing): string {
  return [said, ...others.map((one) => `– ${one}`)].filter(Boolean).join('\n');
}
